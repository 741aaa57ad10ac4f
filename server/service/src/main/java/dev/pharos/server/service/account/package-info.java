/** The use cases of accounts: users, roles, permissions, logins, and the audit trail. */
@NullMarked
package dev.pharos.server.service.account;

import org.jspecify.annotations.NullMarked;
