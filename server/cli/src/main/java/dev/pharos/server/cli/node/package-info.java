/** Commands that inspect and control a node or its cluster. */
@NullMarked
package dev.pharos.server.cli.node;

import org.jspecify.annotations.NullMarked;
