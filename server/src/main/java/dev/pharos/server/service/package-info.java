/**
 * The use cases, one class each: the only place that checks rights, limits and time. Each subject
 * has a package below this one, which holds the parts that all subjects share.
 */
@NullMarked
package dev.pharos.server.service;

import org.jspecify.annotations.NullMarked;
