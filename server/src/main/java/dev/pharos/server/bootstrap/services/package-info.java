/** Creates the services of a node. */
@NullMarked
package dev.pharos.server.bootstrap.services;

import org.jspecify.annotations.NullMarked;
