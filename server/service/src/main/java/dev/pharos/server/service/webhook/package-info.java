/** Manages webhooks, produces their events, and delivers the events with retries. */
@NullMarked
package dev.pharos.server.service.webhook;

import org.jspecify.annotations.NullMarked;
