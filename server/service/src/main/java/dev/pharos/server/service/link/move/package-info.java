/** Finds what a move away from the other side would leave behind, and builds the checklist. */
@NullMarked
package dev.pharos.server.service.link.move;

import org.jspecify.annotations.NullMarked;
