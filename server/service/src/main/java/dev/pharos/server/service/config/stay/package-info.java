/** Records which clients have received a recent change at this node, and when they have left. */
@NullMarked
package dev.pharos.server.service.config.stay;

import org.jspecify.annotations.NullMarked;
