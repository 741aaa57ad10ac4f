@NullMarked
package dev.pharos.core.memory;

import org.jspecify.annotations.NullMarked;
