/** Validates and writes all changes of configurations. */
@NullMarked
package dev.pharos.server.service.config.edit;

import org.jspecify.annotations.NullMarked;
