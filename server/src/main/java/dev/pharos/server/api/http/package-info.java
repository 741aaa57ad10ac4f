/**
 * The HTTP/1.1 engine, which parses requests, enforces limits, routes calls and writes responses.
 *
 * <p>The engine does not depend on any API. Each API registers its paths as a {@link
 * Router.Section}.
 */
@NullMarked
package dev.pharos.server.api.http;

import org.jspecify.annotations.NullMarked;
