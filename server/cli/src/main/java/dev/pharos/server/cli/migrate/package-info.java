/** Copies configurations, namespaces and services from one running server to another. */
@NullMarked
package dev.pharos.server.cli.migrate;

import org.jspecify.annotations.NullMarked;
