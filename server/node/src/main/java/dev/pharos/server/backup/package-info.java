/** Makes backups of a node that uses a database, and restores backups. */
@NullMarked
package dev.pharos.server.backup;

import org.jspecify.annotations.NullMarked;
