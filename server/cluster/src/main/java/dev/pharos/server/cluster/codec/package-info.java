/** Binary formats of commands, state and messages, on disk and between nodes. */
@NullMarked
package dev.pharos.server.cluster.codec;

import org.jspecify.annotations.NullMarked;
