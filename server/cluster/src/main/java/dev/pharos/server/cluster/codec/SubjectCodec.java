package dev.pharos.server.cluster.codec;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Subject;
import dev.pharos.core.model.Invariant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Binary format of one area of the replicated state (a {@link Subject}), such as accounts or locks.
 * It covers the area's commands in the Raft log, and the area's state in snapshots and backups.
 * Declare all commands and parts before you pass the codec to {@link Subjects}.
 *
 * <p>A command begins with a one-byte type number, and a snapshot part begins with a one-byte kind
 * number. Type numbers and kind numbers must each be unique across all codecs, and must never be
 * reused.
 */
public final class SubjectCodec<C extends Command<?>, V> {
    private final Subject<C, V> subject;
    private final Variants<C> commands = new Variants<>("a command of the unknown type");
    private final List<BiConsumer<V, Parts>> partWriters = new ArrayList<>();
    private final Map<Integer, BiFunction<V, ByteReader, V>> partReaders = new HashMap<>();

    /** Encodes the parts of a snapshot and passes them to a consumer. */
    public record Parts(Consumer<byte[]> to) {
        public <T> void add(int kind, Format<T> format, T value) {
            addAll(kind, format, List.of(value));
        }

        public <T> void addAll(int kind, Format<T> format, Collection<T> values) {
            ByteWriter out = new ByteWriter();
            for (T value : values) {
                out.int8(kind);
                format.write(out, value);
                to.accept(out.takeBytes());
            }
        }
    }

    public SubjectCodec(Subject<C, V> subject) {
        this.subject = subject;
    }

    /** Returns the table of command formats. Add every command of the subject to this table. */
    public Variants<C> commands() {
        return commands;
    }

    /**
     * Declares one snapshot part for each item of the state, for example for each user. The parts
     * are written in the order of their declarations.
     *
     * @param add returns the state with an item that was read
     */
    public <P> void parts(
            int kind, Function<V, Collection<P>> items, Format<P> format, BiFunction<V, P, V> add) {
        writeWith((view, parts) -> parts.addAll(kind, format, items.apply(view)));
        readWith(kind, (view, in) -> add.apply(view, format.read(in)));
    }

    /**
     * Declares the snapshot part for the fields that the state has only once, such as counters.
     *
     * @param format returns the given state with these fields
     */
    void head(int kind, BiFunction<V, Fields<V>, V> format) {
        writeWith((view, parts) -> parts.add(kind, io -> format.apply(view, io), view));
        readWith(kind, (view, in) -> format.apply(view, new Fields.Reading<>(in)));
    }

    void writeWith(BiConsumer<V, Parts> writer) {
        partWriters.add(writer);
    }

    void readWith(int kind, BiFunction<V, ByteReader, V> reader) {
        Invariant.check(partReaders.put(kind, reader) == null, "a codec uses each number once");
    }

    Subject<C, V> subject() {
        return subject;
    }

    boolean hasKind(int kind) {
        return partReaders.containsKey(kind);
    }

    void writeParts(V view, Parts parts) {
        partWriters.forEach(writer -> writer.accept(view, parts));
    }

    /** Reads one snapshot part, and returns the state in {@code view} with its content. */
    V readPart(V view, int kind, ByteReader in) {
        return Objects.requireNonNull(partReaders.get(kind)).apply(view, in);
    }
}
