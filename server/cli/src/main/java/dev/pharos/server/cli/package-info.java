/** The command line for operators. It can also back up and restore a node that is not running. */
@NullMarked
package dev.pharos.server.cli;

import org.jspecify.annotations.NullMarked;
