/**
 * The status reports that nodes exchange, and the warnings for the operator that are derived from
 * these reports.
 */
@NullMarked
package dev.pharos.server.cluster.report;

import org.jspecify.annotations.NullMarked;
