/** The versions that {@code pharos config sync} has last left in each namespace. */
@NullMarked
package dev.pharos.core.sync;

import org.jspecify.annotations.NullMarked;
