/** Sends the HTTP requests of the nodes and of the command line. */
@NullMarked
package dev.pharos.server.httpclient;

import org.jspecify.annotations.NullMarked;
