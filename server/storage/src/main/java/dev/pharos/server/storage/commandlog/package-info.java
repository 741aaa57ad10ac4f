/** Writes commands to the database, and applies the changes of all nodes to the state in memory. */
@NullMarked
package dev.pharos.server.storage.commandlog;

import org.jspecify.annotations.NullMarked;
