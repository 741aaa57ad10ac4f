package dev.pharos.testkit.subject;

import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.SubjectCodec;
import java.util.SortedMap;

/** Binary format of {@link Counters}. */
final class CounterCodec {
    private CounterCodec() {}

    /** Creates the codec. {@code number} is its type of command and its kind of part. */
    static SubjectCodec<Counters.Add, SortedMap<String, Long>> create(int number) {
        SubjectCodec<Counters.Add, SortedMap<String, Long>> codec =
                new SubjectCodec<>(Counters.SUBJECT);
        codec.parts(
                number,
                SortedMap::entrySet,
                Format.entry(Formats.TEXT, Formats.INT64),
                (view, one) -> Counters.with(view, one.getKey(), one.getValue()));
        codec.commands().add(number, Counters.Add.class, CounterCodec::add);
        return codec;
    }

    private static Counters.Add add(Fields<Counters.Add> io) {
        return new Counters.Add(io.text(Counters.Add::name), io.int64(Counters.Add::amount));
    }
}
