package dev.pharos.server.api.endpoint;

import dev.pharos.server.service.versioned.ExpectedVersion;
import java.util.Optional;

/** Lets the console save an MCP server or an agent only if nobody else has changed the version. */
public final class VersionDigests {
    public static final String HEADER = "Pharos-Digest";

    public static final Param<Optional<ExpectedVersion>> EXPECTED =
            Field.text("expectedDigest")
                    .about(
                            "the header "
                                    + HEADER
                                    + " of the version that was read, or the word none for a"
                                    + " new version")
                    .as(ExpectedVersion::new)
                    .optional();

    private VersionDigests() {}
}
