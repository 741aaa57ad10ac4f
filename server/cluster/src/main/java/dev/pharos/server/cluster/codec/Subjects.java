package dev.pharos.server.cluster.codec;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.Subject;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The codecs for the areas of the replicated state ({@link Subject subjects}), such as accounts and
 * locks. Configurations and services are not included, because they have their own state machines.
 */
public record Subjects(List<SubjectCodec<?, ?>> codecs) {
    /** All codecs of this release. When you add a {@link Subject}, add its codec here. */
    public static final Subjects STANDARD =
            new Subjects(
                    List.of(
                            AccessCodec.create(),
                            LockCodec.create(),
                            ReviewCodec.create(),
                            EncryptionCodec.create(),
                            WebhookCodec.create(),
                            LinkCodec.create(),
                            HoldCodec.create(),
                            SyncCodec.create()));

    private static final int NUMBERS = 256;
    static final String NEWER = " (written by a newer release of Pharos)";

    /** Throws {@code IllegalArgumentException} if two codecs use the same type or kind number. */
    public Subjects {
        codecs = List.copyOf(codecs);
        for (int number = 0; number < NUMBERS; number++) {
            int types =
                    ConfigCommandCodec.knows(number) || PersistentCommandCodec.COMMANDS.has(number)
                            ? 1
                            : 0;
            int kinds = StateSnapshotCodec.knows(number) ? 1 : 0;
            for (SubjectCodec<?, ?> codec : codecs) {
                types += codec.commands().has(number) ? 1 : 0;
                kinds += codec.hasKind(number) ? 1 : 0;
            }
            if (types > 1 || kinds > 1) {
                throw new IllegalArgumentException(
                        "two codecs use the same type or kind number: " + number);
            }
        }
    }

    public List<Subject<?, ?>> all() {
        return codecs.stream().<Subject<?, ?>>map(SubjectCodec::subject).toList();
    }

    /** Returns whether a snapshot part contains a user (with roles) or a permission. */
    public static boolean isUserOrPermission(ByteBuffer part) {
        return kind(part) == AccessCodec.USER || kind(part) == AccessCodec.PERMISSION;
    }

    SubjectCodec<?, ?> of(Command<?> command) {
        return find(one -> one.subject().commands().isInstance(command))
                .orElseThrow(
                        () ->
                                new IllegalArgumentException(
                                        "no codec is registered for " + command.getClass()));
    }

    SubjectCodec<?, ?> ofType(int type, ByteReader in) {
        return find(one -> one.commands().has(type))
                .orElseThrow(() -> in.broken("a command of the unknown type " + type + NEWER));
    }

    SubjectCodec<?, ?> ofKind(int kind, ByteReader in) {
        return find(one -> one.hasKind(kind))
                .orElseThrow(() -> in.broken("a part of the unknown kind " + kind + NEWER));
    }

    private Optional<SubjectCodec<?, ?>> find(Predicate<SubjectCodec<?, ?>> condition) {
        return codecs.stream().filter(condition).findFirst();
    }

    /** Returns whether a snapshot part contains the password of a link. */
    public static boolean isLinkPassword(ByteBuffer part) {
        return kind(part) == LinkCodec.PASSWORD;
    }

    /** Returns whether a snapshot part belongs to the accounts or to the audit trail. */
    public static boolean isAccess(ByteBuffer part) {
        return STANDARD.find(codec -> codec.hasKind(kind(part)))
                .filter(codec -> codec.subject().equals(AccessState.SUBJECT))
                .isPresent();
    }

    /** Returns whether a snapshot part contains the feature level. */
    public static boolean isLevel(ByteBuffer part) {
        return kind(part) == StateSnapshotCodec.LEVEL;
    }

    /** Returns whether a snapshot part contains a hold. */
    public static boolean isHold(ByteBuffer part) {
        return kind(part) == HoldCodec.HOLD;
    }

    private static int kind(ByteBuffer part) {
        return Byte.toUnsignedInt(part.get(part.position()));
    }
}
