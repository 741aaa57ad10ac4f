package dev.pharos.server.api.endpoint;

import dev.pharos.core.model.ExpectedVersion;

/** Carries an {@link ExpectedVersion} from a read to the write that is based on that read. */
public final class VersionDigests {
    /** Carries the digest on Nacos' routes, whose JSON has no field for it. */
    public static final String HEADER = "Pharos-Digest";

    /** Carries the digest of an MCP server or an agent with all its versions, for a removal. */
    public static final String WHOLE_HEADER = "Pharos-Digest-All";

    /** If an endpoint takes this parameter, {@link Request#caller} has its value. */
    public static final Param<ExpectedVersion> EXPECTED =
            Field.text("expectedDigest")
                    .about(
                            "writes only if the object still has this digest. The word none"
                                    + " stands for an object that does not exist")
                    .as(ExpectedVersion::new)
                    .or(ExpectedVersion.ANY);

    private VersionDigests() {}
}
