/** Records the trends and the recent changes that the page "Overview" of the console shows. */
@NullMarked
package dev.pharos.server.service.overview;

import org.jspecify.annotations.NullMarked;
