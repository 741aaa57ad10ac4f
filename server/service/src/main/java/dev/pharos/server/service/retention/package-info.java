/** Removes data that is older than its retention period. */
@NullMarked
package dev.pharos.server.service.retention;

import org.jspecify.annotations.NullMarked;
