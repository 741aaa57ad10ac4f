/**
 * Serves the files of the web console, and the console endpoints that Nacos does not have. The
 * console gets all other data from Nacos' {@code /v3/console} API.
 */
@NullMarked
package dev.pharos.server.api.console;

import org.jspecify.annotations.NullMarked;
