/** HTTP endpoints of the node and its cluster: health, members, connections, backups. */
@NullMarked
package dev.pharos.server.api.node;

import org.jspecify.annotations.NullMarked;
