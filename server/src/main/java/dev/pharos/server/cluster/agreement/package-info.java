/** Checks that all members use the same store and the same shared settings. */
@NullMarked
package dev.pharos.server.cluster.agreement;

import org.jspecify.annotations.NullMarked;
