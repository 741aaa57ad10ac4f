/** The command {@code service} and its subcommands. */
@NullMarked
package dev.pharos.server.cli.service;

import org.jspecify.annotations.NullMarked;
