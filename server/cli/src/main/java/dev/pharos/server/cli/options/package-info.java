/** Options that several commands share, such as the node that a command talks to. */
@NullMarked
package dev.pharos.server.cli.options;

import org.jspecify.annotations.NullMarked;
