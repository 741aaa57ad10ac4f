/** Reads and writes the JSON of services and instances for all API versions. */
@NullMarked
package dev.pharos.server.api.json.naming;

import org.jspecify.annotations.NullMarked;
