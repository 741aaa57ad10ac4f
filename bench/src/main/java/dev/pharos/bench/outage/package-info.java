/** Measures what consumers see while the registry or its proxy has a fault. */
@NullMarked
package dev.pharos.bench.outage;

import org.jspecify.annotations.NullMarked;
