/**
 * HTTP endpoints for services and instances, in all API generations.
 *
 * <p>They follow Nacos 2.5.1 and 3.0.3. A few older paths follow Nacos 1.1.3.
 */
@NullMarked
package dev.pharos.server.api.naming;

import org.jspecify.annotations.NullMarked;
