/**
 * Declares the settings with their types, defaults and limits, and parses them when the node
 * starts.
 *
 * <p>Components do not read settings themselves. Instead, {@code bootstrap} gives each component a
 * small record with the values that it needs.
 */
@NullMarked
package dev.pharos.server.settings;

import org.jspecify.annotations.NullMarked;
