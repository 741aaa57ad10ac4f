/** Passwords, access tokens, and the delay after failed logins. */
@NullMarked
package dev.pharos.server.auth;

import org.jspecify.annotations.NullMarked;
