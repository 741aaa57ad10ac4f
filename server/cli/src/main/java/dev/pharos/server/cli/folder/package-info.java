/**
 * Stores a namespace as a folder of files, for example in Git, and compares the folder with the
 * namespace.
 */
@NullMarked
package dev.pharos.server.cli.folder;

import org.jspecify.annotations.NullMarked;
