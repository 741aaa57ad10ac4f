/**
 * The interface of the database that stores configurations and namespaces, and the values that it
 * takes and returns.
 */
@NullMarked
package dev.pharos.server.storage;

import org.jspecify.annotations.NullMarked;
