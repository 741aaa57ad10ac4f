package dev.pharos.core.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;

/**
 * The version of an object that the author of a write has seen. If the object has changed since
 * then, nothing is written.
 *
 * <p>A version is a digest of the object's state, so all nodes and stores agree on it.
 *
 * @param digest the digest that a read has returned. For several objects, their digests are joined
 *     with commas.
 */
public record ExpectedVersion(String digest) {
    /** The digest of an object that does not exist. */
    public static final String NONE = "none";

    /** The condition of an unconditional write. */
    public static final ExpectedVersion ANY = new ExpectedVersion("");

    /** Returns the digest of an object. The text of each part must be equal on all nodes. */
    public static String digestOf(Object... parts) {
        StringBuilder all = new StringBuilder();
        for (Object part : parts) {
            String text = part.toString();
            all.append(text.length()).append(':').append(text);
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(UTF_8)).toString().replace("-", "");
    }

    @Override
    public String toString() {
        return digest;
    }

    public boolean isAny() {
        return digest.isEmpty();
    }

    /** Throws a fault with the topic {@code CHANGED} if the object now has another digest. */
    public void require(String found, Object name) {
        if (!isAny() && !digest.equals(found)) {
            throw FaultException.failedPrecondition(
                    Fault.Topic.CHANGED,
                    new Phrase("the write to"),
                    name,
                    new Phrase(
                            "nothing was written, because somebody has made a change since you"
                                    + " read it. Look at the current version, and try again"));
        }
    }
}
