/** Remembers the last sync of a folder, so that the next sync can recognize drift. */
@NullMarked
package dev.pharos.server.service.sync;

import org.jspecify.annotations.NullMarked;
