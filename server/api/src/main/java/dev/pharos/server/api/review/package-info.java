/**
 * HTTP endpoints for change requests, protected namespaces, syntax checks and gray releases. They
 * also show which listeners have received a change.
 */
@NullMarked
package dev.pharos.server.api.review;

import org.jspecify.annotations.NullMarked;
