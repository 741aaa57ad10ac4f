/** Exports, imports and clones configurations, and reads and writes their zip archives. */
@NullMarked
package dev.pharos.server.api.transfer;

import org.jspecify.annotations.NullMarked;
