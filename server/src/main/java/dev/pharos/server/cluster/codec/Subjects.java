package dev.pharos.server.cluster.codec;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Subject;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The subjects of a node besides configurations and services, each with its codec. */
public record Subjects(List<SubjectCodec<?, ?>> codecs) {
    /** The subjects of this release. A new one is added here. */
    public static final Subjects STANDARD =
            new Subjects(
                    List.of(
                            new AccessCodec(),
                            new LockCodec(),
                            new ReviewCodec(),
                            new EncryptionCodec(),
                            new WebhookCodec()));

    private static final int NUMBERS = 256;
    private static final String NEWER = " (a newer Pharos has written it)";

    /** Fails: {@code IllegalArgumentException} if two codecs have the same type or kind. */
    public Subjects {
        codecs = List.copyOf(codecs);
        for (int number = 0; number < NUMBERS; number++) {
            int types =
                    ConfigCommandCodec.knows(number) || PersistentCommandCodec.knows(number)
                            ? 1
                            : 0;
            int kinds = StateSnapshotCodec.knows(number) ? 1 : 0;
            for (SubjectCodec<?, ?> codec : codecs) {
                types += codec.hasType(number) ? 1 : 0;
                kinds += codec.hasKind(number) ? 1 : 0;
            }
            if (types > 1 || kinds > 1) {
                throw new IllegalArgumentException("two subjects have the type or kind " + number);
            }
        }
    }

    public List<Subject<?, ?>> all() {
        return codecs.stream().<Subject<?, ?>>map(SubjectCodec::subject).toList();
    }

    /** Returns whether a part of a snapshot belongs to a secret subject. */
    public boolean isSecret(ByteBuffer part) {
        int kind = Byte.toUnsignedInt(part.get(part.position()));
        return codecs.stream().anyMatch(codec -> codec.hasKind(kind) && codec.isSecret());
    }

    /** Returns whether a part of a snapshot is a user with its roles, or a permission. */
    public static boolean isUserOrPermission(ByteBuffer part) {
        return AccessCodec.isUserOrPermission(Byte.toUnsignedInt(part.get(part.position())));
    }

    SubjectCodec<?, ?> of(Command<?> command) {
        return find(one -> one.subject().commands().isInstance(command))
                .orElseThrow(() -> new IllegalArgumentException("no codec: " + command.getClass()));
    }

    SubjectCodec<?, ?> ofType(int type, ByteReader in) {
        return find(one -> one.hasType(type))
                .orElseThrow(() -> in.broken("a command of the unknown type " + type + NEWER));
    }

    SubjectCodec<?, ?> ofKind(int kind, ByteReader in) {
        return find(one -> one.hasKind(kind))
                .orElseThrow(() -> in.broken("a part of the unknown kind " + kind + NEWER));
    }

    private Optional<SubjectCodec<?, ?>> find(Predicate<SubjectCodec<?, ?>> condition) {
        return codecs.stream().filter(condition).findFirst();
    }
}
