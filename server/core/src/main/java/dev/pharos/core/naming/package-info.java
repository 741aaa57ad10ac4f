/**
 * Services, instances, heartbeats, instance selection and the settings that operators change at run
 * time.
 */
@NullMarked
package dev.pharos.core.naming;

import org.jspecify.annotations.NullMarked;
