/**
 * Decides how long an instance stays listed after the contact with its client is lost. {@link
 * dev.pharos.core.contact.RetentionRule} is the rule, and the other classes describe its evidence.
 * All times are milliseconds on the monotonic clock of this node.
 *
 * <p>The <i>path</i> of a client is the address that its connection or its heartbeats come from. An
 * empty path is unknown.
 */
@NullMarked
package dev.pharos.core.contact;

import org.jspecify.annotations.NullMarked;
