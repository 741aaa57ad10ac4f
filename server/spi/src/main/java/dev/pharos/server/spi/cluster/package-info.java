/** Interfaces that show and control the cluster. */
@NullMarked
package dev.pharos.server.spi.cluster;

import org.jspecify.annotations.NullMarked;
