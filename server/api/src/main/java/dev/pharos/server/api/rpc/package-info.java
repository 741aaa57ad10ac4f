/** Handles the gRPC requests of 2.x and 3.x clients. */
@NullMarked
package dev.pharos.server.api.rpc;

import org.jspecify.annotations.NullMarked;
