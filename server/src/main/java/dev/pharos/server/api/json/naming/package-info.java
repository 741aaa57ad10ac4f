/** JSON of services and instances, which all API generations share. */
@NullMarked
package dev.pharos.server.api.json.naming;

import org.jspecify.annotations.NullMarked;
