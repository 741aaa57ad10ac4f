/** Keeps a new or restored store from destroying the last copies of configurations. */
@NullMarked
package dev.pharos.server.service.hold;

import org.jspecify.annotations.NullMarked;
