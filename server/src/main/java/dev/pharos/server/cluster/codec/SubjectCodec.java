package dev.pharos.server.cluster.codec;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Subject;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Binary format of a subject: its commands in the log, and its view in snapshots and backups. A
 * command begins with its type and a part with its kind, in one byte. Subjects share both sets of
 * numbers, and a number is never reused.
 */
public interface SubjectCodec<C extends Command<?>, V> {
    /** Receiver of the parts of a snapshot. */
    record Parts(Consumer<byte[]> to) {
        public <T> void add(int kind, BiConsumer<ByteWriter, T> fields, T value) {
            ByteWriter out = new ByteWriter();
            out.int8(kind);
            fields.accept(out, value);
            to.accept(out.toBytes());
        }
    }

    Subject<C, V> subject();

    boolean hasType(int type);

    /** Writes the type of a command, then its fields. */
    void write(ByteWriter out, C command);

    C read(int type, ByteReader in);

    boolean hasKind(int kind);

    /** Writes a view in small parts, such as one for each item. */
    void writeParts(V view, Parts parts);

    /** Returns the view with one more part. */
    V readPart(V view, int kind, ByteReader in);

    /** Returns whether a backup that is taken without a login must leave the subject out. */
    boolean isSecret();
}
