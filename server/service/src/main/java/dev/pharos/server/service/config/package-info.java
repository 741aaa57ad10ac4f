/** Reads configurations and their history for all protocols, and notifies the listeners. */
@NullMarked
package dev.pharos.server.service.config;

import org.jspecify.annotations.NullMarked;
