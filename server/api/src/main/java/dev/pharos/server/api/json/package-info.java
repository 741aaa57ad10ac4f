/** Reads and writes JSON, and parses the parameter formats that all API versions share. */
@NullMarked
package dev.pharos.server.api.json;

import org.jspecify.annotations.NullMarked;
