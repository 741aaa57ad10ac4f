/** Brings lost configurations back from the caches of running applications. */
@NullMarked
package dev.pharos.server.service.recovery;

import org.jspecify.annotations.NullMarked;
