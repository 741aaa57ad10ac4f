/** The commands {@code backup} and {@code restore}. */
@NullMarked
package dev.pharos.server.cli.backup;

import org.jspecify.annotations.NullMarked;
