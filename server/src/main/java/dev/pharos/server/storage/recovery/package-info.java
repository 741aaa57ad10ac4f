/** Brings configurations into a database, and protects them when the database has lost data. */
@NullMarked
package dev.pharos.server.storage.recovery;

import org.jspecify.annotations.NullMarked;
