/** Restart storm: thousands of clients that return to three nodes. */
@NullMarked
package dev.pharos.bench.storm;

import org.jspecify.annotations.NullMarked;
