/** Change requests, and protected namespaces, which accept changes only through such requests. */
@NullMarked
package dev.pharos.core.review;

import org.jspecify.annotations.NullMarked;
