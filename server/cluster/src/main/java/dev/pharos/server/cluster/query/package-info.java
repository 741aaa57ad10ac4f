/** Asks other nodes about their clients and instances. */
@NullMarked
package dev.pharos.server.cluster.query;

import org.jspecify.annotations.NullMarked;
