/** The tables that Pharos adds to the database: the change log, its state, and the safeguards. */
@NullMarked
package dev.pharos.server.storage.changelog;

import org.jspecify.annotations.NullMarked;
