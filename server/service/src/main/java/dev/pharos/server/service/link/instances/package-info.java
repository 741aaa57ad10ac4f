/** Copies instances across a link, and forwards the edits of copies to their originals. */
@NullMarked
package dev.pharos.server.service.link.instances;

import org.jspecify.annotations.NullMarked;
