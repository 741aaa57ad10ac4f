package dev.pharos.testkit.subject;

import dev.pharos.core.command.Subject;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.SubjectCodec;
import java.util.Map;
import java.util.SortedMap;

/** Binary format of {@link Counters}; {@code number} is its type of command and kind of part. */
record CounterCodec(int number) implements SubjectCodec<Counters.Add, SortedMap<String, Long>> {
    @Override
    public Subject<Counters.Add, SortedMap<String, Long>> subject() {
        return Counters.SUBJECT;
    }

    @Override
    public boolean hasType(int type) {
        return type == number;
    }

    @Override
    public void write(ByteWriter out, Counters.Add command) {
        out.int8(number);
        out.text(command.name());
        out.int64(command.amount());
    }

    @Override
    public Counters.Add read(int type, ByteReader in) {
        return new Counters.Add(in.text(), in.int64());
    }

    @Override
    public boolean hasKind(int kind) {
        return kind == number;
    }

    @Override
    public void writeParts(SortedMap<String, Long> view, Parts parts) {
        view.entrySet().forEach(one -> parts.add(number, CounterCodec::counter, one));
    }

    private static void counter(ByteWriter out, Map.Entry<String, Long> counter) {
        out.text(counter.getKey());
        out.int64(counter.getValue());
    }

    @Override
    public SortedMap<String, Long> readPart(SortedMap<String, Long> view, int kind, ByteReader in) {
        return Counters.with(view, in.text(), in.int64());
    }

    @Override
    public boolean isSecret() {
        return false;
    }
}
