/** Pushes instance lists to 1.x clients over UDP. */
@NullMarked
package dev.pharos.server.api.udp;

import org.jspecify.annotations.NullMarked;
