/**
 * Declares HTTP endpoints and their parameters. The routes and the OpenAPI document are derived
 * from these declarations.
 */
@NullMarked
package dev.pharos.server.api.endpoint;

import org.jspecify.annotations.NullMarked;
