/**
 * Keeps and logs findings. A finding is a condition that needs an operator, and has a cause, a
 * place and a remedy.
 */
@NullMarked
package dev.pharos.server.diagnosis;

import org.jspecify.annotations.NullMarked;
