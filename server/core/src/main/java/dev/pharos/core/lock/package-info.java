/** Locks of clients, with their holders and waiters. */
@NullMarked
package dev.pharos.core.lock;

import org.jspecify.annotations.NullMarked;
