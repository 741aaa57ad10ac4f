/** Writes the JSON of configurations and namespaces for all API versions. */
@NullMarked
package dev.pharos.server.api.json.config;

import org.jspecify.annotations.NullMarked;
