/** Compares and copies configurations, gray releases and namespaces across a link. */
@NullMarked
package dev.pharos.server.service.link.configs;

import org.jspecify.annotations.NullMarked;
