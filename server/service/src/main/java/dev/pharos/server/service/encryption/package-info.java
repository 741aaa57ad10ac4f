/** Encryption at rest for configurations whose data id starts with {@code cipher-}. */
@NullMarked
package dev.pharos.server.service.encryption;

import org.jspecify.annotations.NullMarked;
