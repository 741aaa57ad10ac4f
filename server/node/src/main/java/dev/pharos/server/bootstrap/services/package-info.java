/** Creates the application services of a node, which the client APIs call. */
@NullMarked
package dev.pharos.server.bootstrap.services;

import org.jspecify.annotations.NullMarked;
