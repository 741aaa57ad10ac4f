/** Measures the places where one thing goes to many clients. */
@NullMarked
package dev.pharos.bench.wide;

import org.jspecify.annotations.NullMarked;
