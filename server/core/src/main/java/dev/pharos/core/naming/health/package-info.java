/** The rule by which the results of health checks change the health of an instance. */
@NullMarked
package dev.pharos.core.naming.health;

import org.jspecify.annotations.NullMarked;
