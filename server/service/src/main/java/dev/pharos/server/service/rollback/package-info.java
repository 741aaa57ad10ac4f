/** Plans the return of a namespace to an earlier time. */
@NullMarked
package dev.pharos.server.service.rollback;

import org.jspecify.annotations.NullMarked;
