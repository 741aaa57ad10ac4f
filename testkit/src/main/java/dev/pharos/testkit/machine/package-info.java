/** What tests take from the machine: folders, ports and JVMs. */
@NullMarked
package dev.pharos.testkit.machine;

import org.jspecify.annotations.NullMarked;
