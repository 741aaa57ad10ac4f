/** The command {@code request}, which proposes, reviews and publishes change requests. */
@NullMarked
package dev.pharos.server.cli.request;

import org.jspecify.annotations.NullMarked;
