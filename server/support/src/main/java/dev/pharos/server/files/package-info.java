/** Operations on files and folders that the JDK does not provide, and hash functions. */
@NullMarked
package dev.pharos.server.files;

import org.jspecify.annotations.NullMarked;
