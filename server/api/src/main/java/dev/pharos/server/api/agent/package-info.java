/** The HTTP endpoints of A2A agents. */
@NullMarked
package dev.pharos.server.api.agent;

import org.jspecify.annotations.NullMarked;
