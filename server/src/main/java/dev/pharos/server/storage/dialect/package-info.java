/**
 * Everything that is specific to MySQL and MariaDB: URLs, connections, error codes and SQL syntax.
 */
@NullMarked
package dev.pharos.server.storage.dialect;

import org.jspecify.annotations.NullMarked;
