/** The endpoints that manage webhooks. */
@NullMarked
package dev.pharos.server.api.webhook;

import org.jspecify.annotations.NullMarked;
