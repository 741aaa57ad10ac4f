/** Endpoints for change requests, namespace safeguards, gray releases and delivery status. */
@NullMarked
package dev.pharos.server.api.review;

import org.jspecify.annotations.NullMarked;
