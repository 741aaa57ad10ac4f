package dev.pharos.server.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.proposal.WriteAvailability;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.runtime.SystemRuntime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DiskSpaceGuardTest {
    private static final Path FOLDER = Path.of("/some/folder");

    private final SystemRuntime runtime =
            new SystemRuntime((_, failure) -> failure.printStackTrace());
    private final WriteAvailability availability = new WriteAvailability();
    private final AtomicLong free = new AtomicLong(DiskSpaceGuard.SPARE_BYTES);
    private final List<String> heard = new ArrayList<>();
    private final LongAdder stops = new LongAdder();
    private final DiskSpaceGuard diskGuard =
            new DiskSpaceGuard(
                    runtime,
                    availability,
                    new DiskSpaceGuard.WatchedFolder(FOLDER, free::get, stops),
                    () -> heard.add("refusing"));

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void refusesWritesBeforeTheDiskIsFull() {
        diskGuard.checkSpace();
        assertThat(availability.refusal()).isNull();
        free.decrementAndGet();
        await().until(
                        () -> {
                            diskGuard.checkSpace(); // it reads the free space only now and then
                            return availability.isFull();
                        });
        assertThat(heard).containsExactly("refusing");
        assertThat(availability.refusal())
                .isEqualTo(
                        new Fault.Unavailable(
                                new Phrase(
                                        "no space left for /some/folder: 8388607 bytes are free,"
                                                + " but at"
                                                + " least 8388608 must stay free",
                                        "没有空间写入 /some/folder：剩余 8388607 字节，但至少须保留 8388608 字节"),
                                new Phrase(
                                        "free some disk space; no restart is needed",
                                        "请释放磁盘空间；无需重启")));
        free.incrementAndGet();
        await().until(() -> !availability.isFull());
    }

    /** The other writer that found the disk full still waits. */
    @Test
    void acceptsWritesOnceAllWritersHaveSpace() {
        DiskSpaceListener log = diskGuard.listener(reason -> heard.add(reason.english()));
        AtomicBoolean settled = new AtomicBoolean();
        LogException.Full full = new LogException.Full(FOLDER, new IOException("full"));
        log.diskFull(full);
        diskGuard.retryingListener(settled::get).diskFull(full);
        assertThat(heard).contains("no space left for /some/folder: full");
        log.spaceAvailable();
        assertThat(availability.isFull()).isTrue();
        settled.set(true);
        await().until(() -> !availability.isFull());
        assertThat(stops.sum()).as("once for all writers that wait").isEqualTo(1);
    }

    /** One writer has space again at the moment at which another one finds the disk full. */
    @Test
    void countsAWriterThatFindsTheDiskFullWhileAnotherRecovers() throws Exception {
        DiskSpaceListener log = diskGuard.listener(_ -> {});
        LogException.Full full = new LogException.Full(FOLDER, new IOException("full"));
        log.diskFull(full);
        Thread room = new Thread(log::spaceAvailable);
        synchronized (availability) {
            room.start();
            await().until(() -> room.getState(), seen -> seen == Thread.State.BLOCKED);
            log.diskFull(full);
        }
        room.join();
        assertThat(availability.isFull()).isTrue();
        log.spaceAvailable();
        assertThat(availability.isFull()).isFalse();
    }
}
