/** Founds or joins a cluster, and adds and removes its members. */
@NullMarked
package dev.pharos.server.cluster.membership;

import org.jspecify.annotations.NullMarked;
