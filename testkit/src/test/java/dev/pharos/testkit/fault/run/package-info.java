/** Long runs of real nodes under random faults, with clients whose histories are judged. */
@NullMarked
package dev.pharos.testkit.fault.run;

import org.jspecify.annotations.NullMarked;
