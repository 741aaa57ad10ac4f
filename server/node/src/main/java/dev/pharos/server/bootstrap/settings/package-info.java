/** Loads the settings of a node, and converts them for its components. */
@NullMarked
package dev.pharos.server.bootstrap.settings;

import org.jspecify.annotations.NullMarked;
