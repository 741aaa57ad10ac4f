/** Folders, free ports and JVM flags for the processes that tests start. */
@NullMarked
package dev.pharos.testkit.machine;

import org.jspecify.annotations.NullMarked;
