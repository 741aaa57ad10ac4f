/**
 * The durable storage of a node. It uses the data folder, and optionally MySQL for configurations.
 */
@NullMarked
package dev.pharos.server.bootstrap.storage;

import org.jspecify.annotations.NullMarked;
