/**
 * Manages the subscriptions of clients, and coalesces, delivers and retries their notifications.
 *
 * <p>{@code DESIGN.md} in this folder describes the trade-offs.
 */
@NullMarked
package dev.pharos.server.push;

import org.jspecify.annotations.NullMarked;
