/**
 * Keeps and logs findings. A finding is a problem that the node reports to the operator, together
 * with its cause, its place and advice on how to fix it.
 */
@NullMarked
package dev.pharos.server.diagnosis;

import org.jspecify.annotations.NullMarked;
