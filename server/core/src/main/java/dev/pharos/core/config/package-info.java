/** Configurations, gray releases, history and namespaces. */
@NullMarked
package dev.pharos.core.config;

import org.jspecify.annotations.NullMarked;
