/** Use cases of change requests and protected namespaces. */
@NullMarked
package dev.pharos.server.service.review;

import org.jspecify.annotations.NullMarked;
