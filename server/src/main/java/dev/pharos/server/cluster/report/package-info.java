/** The status reports that nodes exchange, and the findings that follow from them. */
@NullMarked
package dev.pharos.server.cluster.report;

import org.jspecify.annotations.NullMarked;
