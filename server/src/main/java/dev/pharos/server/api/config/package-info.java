/**
 * HTTP endpoints of configurations and namespaces, in all API generations.
 *
 * <p>Source: Nacos 2.5.1 and 3.0.3, and 1.1.3 for paths that only that version has.
 */
@NullMarked
package dev.pharos.server.api.config;

import org.jspecify.annotations.NullMarked;
