/**
 * The gRPC server, which manages connections, streams, limits and acknowledgements.
 *
 * <p>The server passes requests to a {@link PayloadHandler}, which {@code api.rpc} implements. The
 * file {@code DESIGN.md} in this package describes the life cycle of a connection and the ordering
 * guarantees.
 */
@NullMarked
package dev.pharos.server.api.grpc;

import org.jspecify.annotations.NullMarked;
