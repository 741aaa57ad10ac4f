/** Runs the tests of one module for {@code ./pharos test}, and reports the results. */
@NullMarked
package dev.pharos.testkit.runner;

import org.jspecify.annotations.NullMarked;
