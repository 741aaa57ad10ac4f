/** Prints the results of commands, and defines their exit codes. */
@NullMarked
package dev.pharos.server.cli.output;

import org.jspecify.annotations.NullMarked;
