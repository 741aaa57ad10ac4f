/** A real MariaDB server for tests. */
@NullMarked
package dev.pharos.testkit.database;

import org.jspecify.annotations.NullMarked;
