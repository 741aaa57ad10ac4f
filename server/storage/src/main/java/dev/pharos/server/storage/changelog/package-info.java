/**
 * The tables that Pharos adds to the database. They hold the change log, the newest revision, and
 * the protections and syntax checks of namespaces.
 */
@NullMarked
package dev.pharos.server.storage.changelog;

import org.jspecify.annotations.NullMarked;
