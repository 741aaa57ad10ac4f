/** Records which clients have received a recent change at this node, and when they have left. */
@NullMarked
package dev.pharos.server.service.config.listen;

import org.jspecify.annotations.NullMarked;
