/** Decides which of several servers is the database, and when the nodes fail over. */
@NullMarked
package dev.pharos.server.storage.primary;

import org.jspecify.annotations.NullMarked;
