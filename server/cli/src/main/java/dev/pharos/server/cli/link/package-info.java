/** The command {@code link}, which manages the links to other servers. */
@NullMarked
package dev.pharos.server.cli.link;

import org.jspecify.annotations.NullMarked;
