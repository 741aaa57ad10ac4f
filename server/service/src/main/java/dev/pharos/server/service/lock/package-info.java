/**
 * Distributed locks for clients. This package handles lock requests, expires leases and notifies
 * waiters.
 */
@NullMarked
package dev.pharos.server.service.lock;

import org.jspecify.annotations.NullMarked;
