/** Findings, which are the problems that a node reports to its operator. */
@NullMarked
package dev.pharos.server.spi.finding;

import org.jspecify.annotations.NullMarked;
