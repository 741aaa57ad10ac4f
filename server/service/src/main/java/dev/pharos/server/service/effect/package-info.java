/** Shows which clients have received a change, and which of them have disappeared afterwards. */
@NullMarked
package dev.pharos.server.service.effect;

import org.jspecify.annotations.NullMarked;
