/** Talks to an OpenID Connect provider, and verifies its tokens. */
@NullMarked
package dev.pharos.server.oidc;

import org.jspecify.annotations.NullMarked;
