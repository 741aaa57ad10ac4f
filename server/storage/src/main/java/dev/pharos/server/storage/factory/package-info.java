/** Opens the database that the settings name. Only this package knows the implementation. */
@NullMarked
package dev.pharos.server.storage.factory;

import org.jspecify.annotations.NullMarked;
