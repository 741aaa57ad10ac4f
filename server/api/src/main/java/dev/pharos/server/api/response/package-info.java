/** Builds successful responses and error responses in the format of each HTTP API. */
@NullMarked
package dev.pharos.server.api.response;

import org.jspecify.annotations.NullMarked;
