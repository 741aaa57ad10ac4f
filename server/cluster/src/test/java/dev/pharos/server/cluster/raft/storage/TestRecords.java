package dev.pharos.server.cluster.raft.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Records to append, and those that a log has. */
public final class TestRecords {
    private TestRecords() {}

    static byte[] record(String text) {
        return text.getBytes(UTF_8);
    }

    public static List<byte[]> batch(String... texts) {
        return Stream.of(texts).map(TestRecords::record).toList();
    }

    static List<byte[]> random(Random random) {
        List<byte[]> batch = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            byte[] record = new byte[random.nextInt(random.nextInt(10) == 0 ? 3_000 : 300)];
            random.nextBytes(record);
            batch.add(record);
        }
        return batch;
    }

    /** Returns all records, in order. */
    public static List<byte[]> all(SegmentLog log) throws IOException {
        List<byte[]> records = new ArrayList<>();
        for (long i = log.firstIndex(); i <= log.lastIndex(); i++) {
            records.add(log.read(i).orElseThrow());
        }
        return records;
    }

    static List<String> texts(SegmentLog log) throws IOException {
        return all(log).stream().map(r -> new String(r, UTF_8)).toList();
    }
}
