/** The links to other servers, as the replicated log stores them. */
@NullMarked
package dev.pharos.core.link;

import org.jspecify.annotations.NullMarked;
