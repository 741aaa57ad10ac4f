/** Gives a link access to both of its sides, and has the helpers that all its jobs share. */
@NullMarked
package dev.pharos.server.service.link.side;

import org.jspecify.annotations.NullMarked;
