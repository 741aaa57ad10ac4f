/** Servers that the benchmarks start, and the CPU and memory that they take. */
@NullMarked
package dev.pharos.bench.server;

import org.jspecify.annotations.NullMarked;
