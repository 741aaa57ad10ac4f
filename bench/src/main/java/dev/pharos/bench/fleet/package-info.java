/** Simulates the everyday load of many applications. */
@NullMarked
package dev.pharos.bench.fleet;

import org.jspecify.annotations.NullMarked;
