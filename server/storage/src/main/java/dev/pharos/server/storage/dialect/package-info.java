/**
 * Everything that differs between MySQL and PostgreSQL: URLs, connections, error codes and SQL
 * syntax.
 */
@NullMarked
package dev.pharos.server.storage.dialect;

import org.jspecify.annotations.NullMarked;
