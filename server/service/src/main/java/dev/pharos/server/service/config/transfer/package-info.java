/** Imports and clones configurations. */
@NullMarked
package dev.pharos.server.service.config.transfer;

import org.jspecify.annotations.NullMarked;
