/** Searches and compares configurations for the console and the command line. */
@NullMarked
package dev.pharos.server.service.config.search;

import org.jspecify.annotations.NullMarked;
