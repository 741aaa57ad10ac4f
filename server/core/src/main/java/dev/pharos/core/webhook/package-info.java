/** Webhooks, and the events that wait to be delivered to them. */
@NullMarked
package dev.pharos.core.webhook;

import org.jspecify.annotations.NullMarked;
