/** A subject that the product lacks, to test what adding one takes. */
@NullMarked
package dev.pharos.testkit.subject;

import org.jspecify.annotations.NullMarked;
