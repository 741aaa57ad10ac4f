/** The settings of the registry that an operator can change while the nodes run. */
@NullMarked
package dev.pharos.core.naming.settings;

import org.jspecify.annotations.NullMarked;
