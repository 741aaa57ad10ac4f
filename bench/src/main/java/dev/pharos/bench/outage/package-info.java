/** Measures what consumers see when the registry has a fault, and when providers die. */
@NullMarked
package dev.pharos.bench.outage;

import org.jspecify.annotations.NullMarked;
