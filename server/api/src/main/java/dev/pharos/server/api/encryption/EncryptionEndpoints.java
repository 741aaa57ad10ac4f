package dev.pharos.server.api.encryption;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.encryption.EncryptionView;
import dev.pharos.core.encryption.EncryptionView.Phase;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.encryption.EncryptionService;
import dev.pharos.server.service.encryption.EncryptionWorker;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts and stops encryption at rest, and shows its status.
 *
 * @param hasDatabase whether the configurations are stored in a database with Nacos' tables
 * @param linkCheck throws if a link would send secrets once they are decrypted
 */
public record EncryptionEndpoints(
        EncryptionService encryption, boolean hasDatabase, Runnable linkCheck)
        implements Endpoints {
    private static final Phrase EXPOSED =
            new Phrase(
                    "these configurations belong to a skill, a prompt,"
                            + " an MCP server or an agent named cipher-*, but"
                            + " cannot be encrypted: {names}. Run pharos doctor to see what to"
                            + " do");

    private static final Param<Boolean> LOCAL =
            text("local")
                    .about(
                            "whether to show what this node knows, which needs no quorum but may be"
                                    + " out of date")
                    .flag()
                    .or(false);

    private static final Param<Boolean> FORCE =
            text("force")
                    .about("whether to go on if a link would then send secrets that it holds back")
                    .strictFlag()
                    .or(false);

    /**
     * The status of encryption at rest.
     *
     * @param key the id of the key in use, or empty if encryption is off
     * @param keys the ids of the keys in this node's key file, oldest first
     * @param waitingFor the nodes that have not confirmed the current phase
     * @param trouble empty if there is no problem
     * @param database whether the configurations are stored in a database
     */
    public record Encryption(
            Phase phase,
            String key,
            List<String> keys,
            List<String> waitingFor,
            Phrase trouble,
            boolean database) {
        public boolean isUnderWay() {
            return phase == Phase.CONVERTING || phase == Phase.ERASING;
        }
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                ADMIN,
                                "Shows whether the configurations named cipher-* are encrypted, and"
                                        + " the progress of encrypting or decrypting them")
                        .atOps("/encryption")
                        .takes(LOCAL)
                        .answers(Encryption.class, this::status),
                put(
                                ADMIN,
                                "Starts encrypting the configurations named cipher-* with the"
                                        + " newest key")
                        .atOps("/encryption")
                        .answers(Encryption.class, r -> answer(encryption.start(r.caller()))),
                delete(
                                ADMIN,
                                "Turns encryption off, and starts decrypting the stored"
                                        + " configurations named cipher-*")
                        .atOps("/encryption")
                        .takes(FORCE)
                        .answers(Encryption.class, this::stop));
    }

    private Encryption stop(Request request) {
        return answer(encryption.stop(request.caller(), request.get(FORCE) ? () -> {} : linkCheck));
    }

    private Encryption status(Request request) {
        return answer(
                request.get(LOCAL)
                        ? encryption.localStatus(request.caller())
                        : encryption.status(request.caller()));
    }

    private Encryption answer(EncryptionView view) {
        boolean isUnderWay = view.phase() == Phase.CONVERTING || view.phase() == Phase.ERASING;
        List<String> waitingFor = isUnderWay ? encryption.silentNodes(view) : List.of();
        Phrase trouble = isUnderWay ? EncryptionWorker.troubleOf(view) : troubleNow(view);
        return new Encryption(
                view.phase(),
                view.key(),
                encryption.keys().ids(),
                waitingFor,
                trouble,
                hasDatabase);
    }

    /**
     * Returns a message that names the configurations that must still be encrypted or decrypted. If
     * the last attempt to convert configurations reported a problem, the message also includes that
     * problem.
     */
    private Phrase troubleNow(EncryptionView view) {
        List<ConfigKey> others = encryption.unconverted(view);
        List<ConfigKey> exposed = view.key().isEmpty() ? List.of() : encryption.exposed();
        List<Phrase> troubles = new ArrayList<>();
        if (!others.isEmpty()) {
            troubles.add(describeUnconverted(view).with("names", ConfigKey.brief(others)));
        }
        if (!exposed.isEmpty()) {
            troubles.add(EXPOSED.with("names", ConfigKey.briefPhrase(exposed)));
        }
        if (!view.trouble().isEmpty()) {
            troubles.add(EncryptionWorker.troubleOf(view));
        }
        return Phrase.clauses(troubles);
    }

    private static Phrase describeUnconverted(EncryptionView view) {
        if (view.phase() == Phase.UNUSED) {
            return new Phrase(
                    "these configurations are encrypted, but encryption is off in the"
                            + " cluster: {names}. This can happen after the data folders"
                            + " were lost. Run pharos encryption start to keep them"
                            + " encrypted, or pharos encryption stop to store them"
                            + " unencrypted");
        }
        return view.key().isEmpty()
                ? new Phrase(
                        "these configurations are still encrypted: {names}. Make sure that"
                                + " the key file (pharos.encryption.key-file) contains the"
                                + " key that encrypted them, and run pharos encryption stop"
                                + " again")
                : new Phrase(
                        "these configurations are not encrypted with the current key:"
                                + " {names}. Run pharos encryption start to encrypt them"
                                + " with that key");
    }
}
