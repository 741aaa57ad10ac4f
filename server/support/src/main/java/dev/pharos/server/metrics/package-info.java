/** The meters that components update, and their export to Prometheus under Nacos' metric names. */
@NullMarked
package dev.pharos.server.metrics;

import org.jspecify.annotations.NullMarked;
