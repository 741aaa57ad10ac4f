/**
 * Declarations of HTTP endpoints and their parameters, and the routes and the OpenAPI document that
 * follow from them.
 */
@NullMarked
package dev.pharos.server.api.endpoint;

import org.jspecify.annotations.NullMarked;
