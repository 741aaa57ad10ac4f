/**
 * HTTP endpoints for the node and its cluster, such as health, members, connections and backups.
 */
@NullMarked
package dev.pharos.server.api.node;

import org.jspecify.annotations.NullMarked;
