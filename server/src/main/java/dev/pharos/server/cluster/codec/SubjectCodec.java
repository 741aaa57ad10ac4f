package dev.pharos.server.cluster.codec;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Subject;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Binary format of a {@link Subject}. It covers the subject's commands in the log, and its view in
 * snapshots and backups.
 *
 * <p>A command begins with a one-byte type, and a snapshot part begins with a one-byte kind. Type
 * numbers and kind numbers must each be unique across all subjects, and must never be reused.
 */
public interface SubjectCodec<C extends Command<?>, V> {
    /** Encodes the parts of a snapshot and passes them to a consumer. */
    record Parts(Consumer<byte[]> to) {
        public <T> void add(int kind, BiConsumer<ByteWriter, T> fields, T value) {
            to.accept(ByteWriter.encode(kind, out -> fields.accept(out, value)));
        }
    }

    Subject<C, V> subject();

    boolean hasType(int type);

    /** Writes the type of a command, then its fields. */
    void write(ByteWriter out, C command);

    C read(int type, ByteReader in);

    boolean hasKind(int kind);

    /** Writes a view as small snapshot parts, for example one part for each item. */
    void writeParts(V view, Parts parts);

    /** Reads one snapshot part, and returns the view with that part added. */
    V readPart(V view, int kind, ByteReader in);

    /**
     * Returns whether the subject contains secrets. Such a subject is omitted from backups that are
     * taken without a login.
     */
    boolean isSecret();
}
