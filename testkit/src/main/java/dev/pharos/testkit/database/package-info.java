/** Real MariaDB and PostgreSQL servers for tests. */
@NullMarked
package dev.pharos.testkit.database;

import org.jspecify.annotations.NullMarked;
