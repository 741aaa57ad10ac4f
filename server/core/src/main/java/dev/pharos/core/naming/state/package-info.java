/** The state machine of services and instances, and the expiry of lost clients. */
@NullMarked
package dev.pharos.core.naming.state;

import org.jspecify.annotations.NullMarked;
