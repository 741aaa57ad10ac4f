/** Text as editors save it and people type it: encodings, lines, full-width characters. */
@NullMarked
package dev.pharos.server.text;

import org.jspecify.annotations.NullMarked;
