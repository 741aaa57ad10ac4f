/**
 * Checks passwords and group memberships in an LDAP directory. This package is loaded only if LDAP
 * login is enabled.
 */
@NullMarked
package dev.pharos.server.ldap;

import org.jspecify.annotations.NullMarked;
