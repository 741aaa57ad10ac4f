/** Small immutable values that all other packages use, such as names, keys and errors. */
@NullMarked
package dev.pharos.core.model;

import org.jspecify.annotations.NullMarked;
