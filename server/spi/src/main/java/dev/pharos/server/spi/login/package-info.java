/** The interfaces for single sign-on and for the login report. */
@NullMarked
package dev.pharos.server.spi.login;

import org.jspecify.annotations.NullMarked;
