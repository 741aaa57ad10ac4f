/** The data folder of a node, and the checks of its disk. */
@NullMarked
package dev.pharos.server.folder;

import org.jspecify.annotations.NullMarked;
