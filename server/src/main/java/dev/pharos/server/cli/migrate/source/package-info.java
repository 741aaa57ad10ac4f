/** Reads the data of a running Nacos over HTTP. */
@NullMarked
package dev.pharos.server.cli.migrate.source;

import org.jspecify.annotations.NullMarked;
