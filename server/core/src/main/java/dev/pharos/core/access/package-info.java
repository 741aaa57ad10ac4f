/** Users, roles, permissions, the key that signs tokens, and the audit trail. */
@NullMarked
package dev.pharos.core.access;

import org.jspecify.annotations.NullMarked;
