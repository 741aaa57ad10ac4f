package dev.pharos.core.naming;

import java.util.Optional;

/** An instance as clients get it, with the override that an operator has set. */
public record InstanceWithDigest(
        Instance instance, Optional<InstanceOverride> override, String digest) {}
