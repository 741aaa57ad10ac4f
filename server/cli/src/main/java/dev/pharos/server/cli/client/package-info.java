/** The HTTP client that the commands use to call a node. */
@NullMarked
package dev.pharos.server.cli.client;

import org.jspecify.annotations.NullMarked;
