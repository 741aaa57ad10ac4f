/**
 * Tracks whether the contents of configurations are stored encrypted, and the progress of
 * encrypting or decrypting them. This state contains key ids, but never a key.
 */
@NullMarked
package dev.pharos.core.encryption;

import org.jspecify.annotations.NullMarked;
