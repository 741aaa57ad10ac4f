/** The memory that states and clients take: its gauges, and the budget that admits a write. */
@NullMarked
package dev.pharos.server.service.memory;

import org.jspecify.annotations.NullMarked;
