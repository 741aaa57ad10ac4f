/** Manages the links to other servers, and copies instances and configurations across them. */
@NullMarked
package dev.pharos.server.service.link;

import org.jspecify.annotations.NullMarked;
