/** JSON of configurations and namespaces, which all API generations share. */
@NullMarked
package dev.pharos.server.api.json.config;

import org.jspecify.annotations.NullMarked;
