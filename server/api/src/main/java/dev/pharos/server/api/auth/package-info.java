/**
 * HTTP endpoints for logins, users, roles and permissions, and the login check of all endpoints.
 */
@NullMarked
package dev.pharos.server.api.auth;

import org.jspecify.annotations.NullMarked;
