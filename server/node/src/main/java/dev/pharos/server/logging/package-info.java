/** Writes the log files and the access log, and manages log levels and rate limits. */
@NullMarked
package dev.pharos.server.logging;

import org.jspecify.annotations.NullMarked;
