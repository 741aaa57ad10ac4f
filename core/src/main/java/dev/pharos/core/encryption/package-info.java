/**
 * Tracks whether contents are stored encrypted, and the progress of their conversion. This state
 * contains key ids, but never a key.
 */
@NullMarked
package dev.pharos.core.encryption;

import org.jspecify.annotations.NullMarked;
