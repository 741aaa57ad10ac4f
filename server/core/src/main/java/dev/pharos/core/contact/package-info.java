/**
 * Decides how long an instance stays listed after the contact with its client is lost. {@link
 * dev.pharos.core.contact.RetentionRule} is the rule, and the other classes collect its evidence.
 * All times are milliseconds on the monotonic clock of this node.
 */
@NullMarked
package dev.pharos.core.contact;

import org.jspecify.annotations.NullMarked;
