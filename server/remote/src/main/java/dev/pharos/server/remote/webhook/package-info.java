/** The message formats and the HTTP client for webhooks. */
@NullMarked
package dev.pharos.server.remote.webhook;

import org.jspecify.annotations.NullMarked;
