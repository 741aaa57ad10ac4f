/** Commands that manage users, namespaces, webhooks, encryption and the database. */
@NullMarked
package dev.pharos.server.cli.admin;

import org.jspecify.annotations.NullMarked;
