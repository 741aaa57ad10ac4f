/** The use cases of A2A agents, which are stored as configurations and services. */
@NullMarked
package dev.pharos.server.service.agent;

import org.jspecify.annotations.NullMarked;
