/** The endpoints, the message formats and the HTTP client for webhooks. */
@NullMarked
package dev.pharos.server.api.webhook;

import org.jspecify.annotations.NullMarked;
