/** Services, instances, and the commands that change them. */
@NullMarked
package dev.pharos.core.naming;

import org.jspecify.annotations.NullMarked;
