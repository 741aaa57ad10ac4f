/** Export, import and clone of configurations, and their zip archives. */
@NullMarked
package dev.pharos.server.api.transfer;

import org.jspecify.annotations.NullMarked;
