/** The command {@code config} and its subcommands. */
@NullMarked
package dev.pharos.server.cli.config;

import org.jspecify.annotations.NullMarked;
