package dev.pharos.server.cluster.raft.storage;

import static dev.pharos.server.cluster.raft.storage.TestRecords.batch;
import static dev.pharos.server.cluster.raft.storage.TestRecords.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** A torn tail is cut; a synced record that is missing is noticed. */
@Isolated("reads a logger")
final class TornTailTest {
    /** Small, because each of thousands of openings scans the zeros ahead of the records. */
    private static final SegmentLogSettings SETTINGS = new SegmentLogSettings(8 << 10);

    private static final String FILE = "000000001-000000000000000001.log";
    private static final int FIRST = SegmentName.HEADER_BYTES;
    private static final int SECOND = FIRST + RecordHeader.BYTES + "first".length();
    private static final int THIRD = SECOND + RecordHeader.BYTES + "second".length();
    private static final int FOURTH = THIRD + RecordHeader.BYTES + "third".length();
    private static final int END = FOURTH + RecordHeader.BYTES + "fourth".length();
    private static final List<Integer> ENDS = List.of(SECOND, THIRD, FOURTH, END);

    private final SimDisk disk = new SimDisk(1);

    @BeforeEach
    void write() throws IOException {
        try (SegmentLog log = disk.log(SETTINGS)) {
            log.append(batch("first"));
            log.append(batch("second"));
            log.append(batch("third", "fourth"));
        }
    }

    @Test
    void opensALogCutAtAnyByte() throws IOException {
        for (int size = FIRST; size <= END; size++) {
            int cutAt = size;
            SimDisk cut = disk.copy();
            cut.put(FILE, Arrays.copyOf(disk.bytes(FILE), cutAt));
            assertOpens(cut, (int) ENDS.stream().filter(end -> end <= cutAt).count());
        }
    }

    @Test
    void opensALogWithZerosFromAnyByteOn() throws IOException {
        for (int size = FIRST; size <= END; size++) {
            int cutAt = size;
            SimDisk cut = disk.copy();
            Arrays.fill(cut.bytes(FILE), cutAt, END, (byte) 0);
            assertOpens(cut, (int) ENDS.stream().filter(end -> end <= cutAt).count());
        }
    }

    @Test
    void logsACutTailOnce() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(SegmentLog.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            SimDisk torn = flipped(8 * END - 1);
            torn.log(SETTINGS).close();
            torn.log(SETTINGS).close();
        } finally {
            logger.setLevel(null);
            logger.detachAppender(lines);
        }
        assertThat(lines.list)
                .singleElement()
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .contains("file=/sim/" + FILE, "offset=" + FOURTH, "lastIndex=3");
    }

    @Test
    void opensALogWithAnyBitOfTheLastBatchChanged() throws IOException {
        for (int bit = 8 * THIRD; bit < 8 * END; bit++) {
            assertOpens(flipped(bit), bit < 8 * FOURTH ? 2 : 3);
        }
    }

    @Test
    void refusesAnyChangedBitInEarlierBatches() {
        for (int bit = 8 * FIRST; bit < 8 * THIRD; bit++) {
            SimDisk rotten = flipped(bit);
            byte[] before = rotten.bytes(FILE).clone();
            assertThatThrownBy(() -> rotten.log(SETTINGS))
                    .as("bit %s", bit)
                    .isInstanceOf(LogException.Damaged.class)
                    .hasMessageContaining(
                            "/sim/"
                                    + FILE
                                    + " is damaged at byte "
                                    + (bit < 8 * SECOND ? FIRST : SECOND))
                    .hasMessageContaining("Remedy: ");
            assertThat(rotten.bytes(FILE)).as("the attempt changes nothing").isEqualTo(before);
        }
    }

    @Test
    void refusesAnyChangedBitInTheHeader() {
        for (int bit = 0; bit < 8 * FIRST; bit++) {
            SimDisk rotten = flipped(bit);
            assertThatThrownBy(() -> rotten.log(SETTINGS))
                    .isInstanceOf(LogException.Damaged.class)
                    .hasMessageContaining("/sim/" + FILE + " is damaged at byte 0");
        }
    }

    @Test
    void refusesADamagedEndOfAnEarlierSegment() throws IOException {
        SegmentLogSettings small = new SegmentLogSettings(1 << 10);
        SimDisk two = new SimDisk(1);
        try (SegmentLog log = two.log(small)) {
            log.append(batch("a".repeat(900)));
            log.append(batch("b".repeat(900)));
        }
        assertThat(two.names()).hasSize(3).endsWith(LogExtentFile.FILE);
        two.bytes(two.names().getFirst())[FIRST + 500]++;
        assertThatThrownBy(() -> two.log(small))
                .isInstanceOf(LogException.Damaged.class)
                .hasMessageContaining(two.names().getFirst() + " is damaged at byte " + FIRST);
    }

    @Test
    void syncsTheRecordsThatItFinds() throws IOException {
        int before = disk.syncs();
        disk.log(SETTINGS).close();
        assertThat(disk.syncs()).isEqualTo(before + 1);
    }

    @Test
    void cutsABatchWithoutItsBeginning() throws IOException {
        SimDisk torn = disk.copy();
        Arrays.fill(torn.bytes(FILE), THIRD, FOURTH, (byte) 0);
        assertOpens(torn, 2);
    }

    private SimDisk flipped(int bit) {
        SimDisk rotten = disk.copy();
        rotten.bytes(FILE)[bit / 8] ^= (byte) (1 << (bit % 8));
        return rotten;
    }

    /** Checks that the log has that many records, and accepts more. */
    private static void assertOpens(SimDisk disk, int count) throws IOException {
        String[] all = {"first", "second", "third", "fourth"};
        try (SegmentLog log = disk.log(SETTINGS)) {
            assertThat(texts(log)).containsExactly(Arrays.copyOf(all, count));
            log.append(batch("x"));
        }
        try (SegmentLog log = disk.log(SETTINGS)) {
            assertThat(texts(log)).hasSize(count + 1).endsWith("x");
        }
    }
}
