/**
 * Immutable collections that share their unchanged parts between copies, and helpers that estimate
 * and count memory use.
 */
@NullMarked
package dev.pharos.core.memory;

import org.jspecify.annotations.NullMarked;
