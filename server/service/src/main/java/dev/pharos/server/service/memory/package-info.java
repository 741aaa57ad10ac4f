/**
 * Measures the memory that stored data and connected clients use, and refuses writes that would
 * exceed a limit.
 */
@NullMarked
package dev.pharos.server.service.memory;

import org.jspecify.annotations.NullMarked;
