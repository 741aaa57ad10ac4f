/** Connections to the database, and the statements that are sent over them. */
@NullMarked
package dev.pharos.server.storage.connection;

import org.jspecify.annotations.NullMarked;
