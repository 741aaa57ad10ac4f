/** The parts that the durable commands of all subjects share. */
@NullMarked
package dev.pharos.core.command;

import org.jspecify.annotations.NullMarked;
