/**
 * Imports and restores configurations into a database, and protects the served configurations when
 * the database loses data.
 */
@NullMarked
package dev.pharos.server.storage.recovery;

import org.jspecify.annotations.NullMarked;
