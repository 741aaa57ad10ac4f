/**
 * Resolves service names over DNS, for programs that use no SDK. These classes are not loaded while
 * DNS is off.
 */
@NullMarked
package dev.pharos.server.api.dns;

import org.jspecify.annotations.NullMarked;
