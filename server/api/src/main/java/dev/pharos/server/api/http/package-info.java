/**
 * The HTTP/1.1 server, which parses requests, enforces limits, routes calls and writes responses.
 *
 * <p>This package does not depend on any particular API. Each API registers its paths as a {@link
 * Router.Section}.
 */
@NullMarked
package dev.pharos.server.api.http;

import org.jspecify.annotations.NullMarked;
