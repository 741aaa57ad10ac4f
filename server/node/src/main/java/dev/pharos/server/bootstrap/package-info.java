/**
 * Starts and stops a node. This package reads the command line, checks the JVM's limits, and
 * assembles all components.
 */
@NullMarked
package dev.pharos.server.bootstrap;

import org.jspecify.annotations.NullMarked;
