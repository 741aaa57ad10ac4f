/** Options, requests and output that are shared by the commands that review and publish changes. */
@NullMarked
package dev.pharos.server.cli.change;

import org.jspecify.annotations.NullMarked;
