package dev.pharos.server.service.account;

import dev.pharos.server.spi.Principal;
import java.util.Optional;

/**
 * A token whose signature or hash has been checked. It repeats only the cheap checks for each
 * request.
 */
interface VerifiedToken {
    /**
     * Returns the principal of a request from this address. Returns empty if the token must be
     * verified again, for example because it has expired.
     */
    Optional<Principal> use(String ip);
}
