/** The sample data and the applications of {@code bin/demo.sh}. */
@NullMarked
package dev.pharos.server.cli.demo;

import org.jspecify.annotations.NullMarked;
