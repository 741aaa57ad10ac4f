package dev.pharos.server.cluster.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.PeerId;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.metrics.WriteTimer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VoteStorageTest {
    private static final PeerId OTHER = RaftMember.peer("node-b");

    private final List<IOException> failures = new ArrayList<>();

    @TempDir Path folder;

    @Test
    void readsTheVoteThatWasWritten() throws Exception {
        VoteStorage.create(disk());
        assertThat(open().getTerm()).isZero();
        assertThat(open().getVotedFor().isEmpty()).isTrue();
        assertThat(open().setTermAndVotedFor(7, OTHER)).isTrue();
        assertThat(open().getTerm()).isEqualTo(7);
        assertThat(open().getVotedFor()).isEqualTo(OTHER);
        assertThat(folder).isDirectoryNotContaining("glob:**.new");
    }

    @Test
    void refusesAFileWithAnyByteChangedOrMissing() throws Exception {
        VoteStorage.create(disk());
        open().persist(7, OTHER);
        byte[] whole = Files.readAllBytes(file());
        for (int i = 0; i < whole.length; i++) {
            byte[] turned = whole.clone();
            turned[i] ^= 0x10;
            assertDamaged(turned);
            assertDamaged(Arrays.copyOf(whole, i));
        }
        assertDamaged(Arrays.copyOf(whole, whole.length + 1));
    }

    @Test
    void failsForGoodWhenAVoteCannotBeWritten() throws Exception {
        VoteStorage.create(disk());
        VoteStorage votes = open();
        Files.createDirectories(folder.resolve("votes.new/in the way"));
        assertThatThrownBy(() -> votes.setTermAndVotedFor(7, OTHER)).hasMessageContaining("votes");
        assertThatThrownBy(votes::flush).hasMessageContaining("could not be written");
        assertThat(failures).hasSize(1);
        assertThat(open().getTerm()).isZero();
        // No second try: a disk that has lost data once may do so again without an error.
        Files.delete(folder.resolve("votes.new/in the way"));
        Files.delete(folder.resolve("votes.new"));
        assertThatThrownBy(() -> votes.persist(8, OTHER)).isInstanceOf(IOException.class);
        assertThat(failures).hasSize(1);
    }

    /** The library goes on as if the vote had been written, so nothing may leave until it is. */
    @Test
    void waitsForSpaceBeforeTheVoteCounts() throws Exception {
        SimDisk small = new SimDisk(1);
        VoteStorage.create(small);
        Rooms rooms = new Rooms();
        VoteStorage votes =
                VoteStorage.open(
                        small, new VoteStorage.Listener(rooms, failures::add, new WriteTimer()));
        small.limit(small.usedBytes());
        assertThat(votes.setTermAndVotedFor(7, OTHER)).isFalse();
        assertThat(votes.setTermAndVotedFor(8, OTHER)).isFalse();
        assertThatThrownBy(votes::flush).isInstanceOf(LogException.Full.class);
        assertThat(rooms.heard).containsExactly("gone");
        assertThat(votes.knows(0)).as("while a vote waits to be written").isFalse();
        small.limit(Long.MAX_VALUE);
        votes.flush();
        assertThat(votes.knows(8)).isTrue();
        assertThat(votes.knows(9)).as("a term that is not written").isFalse();
        assertThat(rooms.heard).containsExactly("gone", "back");
        VoteStorage again =
                VoteStorage.open(
                        small, new VoteStorage.Listener(rooms, failures::add, new WriteTimer()));
        assertThat(again.getTerm()).isEqualTo(8);
        assertThat(again.getVotedFor()).isEqualTo(OTHER);
        assertThat(failures).isEmpty();
    }

    /** A missing folder also has no free space, but it never will. */
    @Test
    void failsWhenTheFolderIsGone() throws Exception {
        VoteStorage.create(disk());
        VoteStorage votes = open();
        Files.delete(file());
        Files.delete(folder);
        assertThatThrownBy(() -> votes.persist(7, OTHER))
                .isNotInstanceOf(LogException.Full.class)
                .hasMessageContaining("could not be written");
        assertThat(failures).hasSize(1);
    }

    private static final class Rooms implements DiskSpaceListener {
        private final List<String> heard = new ArrayList<>();

        @Override
        public void diskFull(LogException.Full full) {
            heard.add("gone");
        }

        @Override
        public void spaceAvailable() {
            heard.add("back");
        }
    }

    private void assertDamaged(byte[] bytes) throws IOException {
        Files.write(file(), bytes);
        assertThatThrownBy(this::open)
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file() + " are damaged");
    }

    private VoteStorage open() throws IOException {
        return VoteStorage.open(
                disk(),
                new VoteStorage.Listener(DiskSpaceListener.NONE, failures::add, new WriteTimer()));
    }

    private FileDisk disk() throws IOException {
        return FileDisk.at(folder, Histogram.ofTimes());
    }

    private Path file() {
        return folder.resolve("votes");
    }
}
