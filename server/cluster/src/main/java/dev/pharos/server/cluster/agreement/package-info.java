/**
 * Checks that all members use the same configuration store, and agree on the settings that must be
 * equal in a cluster.
 */
@NullMarked
package dev.pharos.server.cluster.agreement;

import org.jspecify.annotations.NullMarked;
