/** State machines with a single writer each, and the immutable views that readers use. */
@NullMarked
package dev.pharos.server.state;

import org.jspecify.annotations.NullMarked;
