/** Holds on configurations of which applications may have the last copy. */
@NullMarked
package dev.pharos.core.hold;

import org.jspecify.annotations.NullMarked;
