/**
 * The use cases of a node. This is the only layer that checks rights and limits, and adds the
 * current time to commands. Each feature has a subpackage, and this package holds the code that
 * they share.
 */
@NullMarked
package dev.pharos.server.service;

import org.jspecify.annotations.NullMarked;
