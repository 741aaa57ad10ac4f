/** Reads and writes the tables of Nacos, in all their versions. */
@NullMarked
package dev.pharos.server.storage.tables;

import org.jspecify.annotations.NullMarked;
