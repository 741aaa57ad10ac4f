/**
 * HTTP endpoints of services and instances, in all API generations.
 *
 * <p>Source: Nacos 2.5.1 and 3.0.3, and 1.1.3 for paths that only that version has.
 */
@NullMarked
package dev.pharos.server.api.naming;

import org.jspecify.annotations.NullMarked;
