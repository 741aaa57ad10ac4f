/** The types that all durable commands have in common. */
@NullMarked
package dev.pharos.core.command;

import org.jspecify.annotations.NullMarked;
