/**
 * Utilities for text that people write: detecting encodings, handling full-width characters,
 * checking syntax, and searching.
 */
@NullMarked
package dev.pharos.server.text;

import org.jspecify.annotations.NullMarked;
