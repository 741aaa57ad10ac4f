package dev.pharos.server.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DataFolderTest {
    @TempDir private Path temp;

    @Test
    void createsTheFolder() throws IOException {
        Path path = temp.resolve("a/b");
        try (DataFolder folder = DataFolder.open(path)) {
            assertThat(folder.path()).isEqualTo(path.toRealPath());
            assertThat(path.resolve("pharos.lock"))
                    .hasContent("pid " + ProcessHandle.current().pid() + "\n");
            folder.writeAddresses("http here", "http://there");
            folder.writeAddresses("", "");
            assertThat(path.resolve("pharos.lock"))
                    .hasContent("pid " + ProcessHandle.current().pid() + ", \nasked at \n");
        }
    }

    @Test
    void refusesASecondNodeAndNamesTheRunningOne() throws IOException {
        try (DataFolder folder = DataFolder.open(temp)) {
            folder.writeAddresses("http 127.0.0.1:1, grpc 127.0.0.1:2", "http://127.0.0.1:1/nacos");

            assertThatThrownBy(() -> DataFolder.open(temp))
                    .isInstanceOf(IOException.class)
                    .hasMessage(
                            "another node is already running on the data folder "
                                    + temp.toRealPath()
                                    + ": pid "
                                    + ProcessHandle.current().pid()
                                    + ", http 127.0.0.1:1, grpc 127.0.0.1:2, so this node cannot"
                                    + " start (folder-locked;"
                                    + " remedy: stop the other node, or give this node a different"
                                    + " folder with --data (or with --home if you use"
                                    + " startup.sh))");
        }
        DataFolder.open(temp).close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "pid 0, http of a killed node"})
    @EnabledOnOs(OS.LINUX)
    void namesAnotherProgramThatHoldsTheLock(String note) throws IOException {
        Path file = Files.writeString(temp.resolve("pharos.lock"), note);
        String owner =
                "does not respond like a node: java (pid " + ProcessHandle.current().pid() + ")";
        // Locked twice, as a process loses its lock when it closes any channel of the file.
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            assertThat(DataFolder.check(temp).orElseThrow().cause()).contains(owner);
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            assertThatThrownBy(() -> DataFolder.open(temp)).hasMessageContaining(owner);
        }
    }

    @Test
    void returnsTheUrlOfARunningNodeOnly() throws IOException {
        assertThat(DataFolder.runningNodeUrl(temp)).isEmpty();
        try (DataFolder folder = DataFolder.open(temp)) {
            assertThatThrownBy(() -> DataFolder.runningNodeUrl(temp))
                    .hasMessage(
                            "the node on "
                                    + temp
                                    + " is not ready yet: pid "
                                    + ProcessHandle.current().pid());
            folder.writeAddresses("http 10.0.0.1:1/a, grpc 10.0.0.1:2", "http://127.0.0.1:1/a");
            assertThat(DataFolder.runningNodeUrl(temp)).contains("http://127.0.0.1:1/a");
        }
        assertThat(DataFolder.runningNodeUrl(temp)).isEmpty();
        String killed = "pid 1, http 10.0.0.1:1/a, grpc 10.0.0.1:2\nasked at http://10.0.0.1:1/a\n";
        Files.writeString(temp.resolve("pharos.lock"), killed);
        assertThat(DataFolder.runningNodeUrl(temp)).isEmpty();
    }

    @Test
    void errorNamesAFolderThatCannotBeWritten() throws IOException {
        Path file = Files.createFile(temp.resolve("file"));

        assertThatThrownBy(() -> DataFolder.open(file.resolve("data")))
                .hasMessageStartingWith("the data folder " + file.resolve("data"))
                .hasMessageEndingWith(
                        "choose another folder with --data (or with --home if you use"
                                + " startup.sh))");
    }

    @Test
    void nodeIdStaysWithTheFolder() throws IOException {
        try (DataFolder folder = DataFolder.open(temp)) {
            String id = folder.nodeId(new Random(1));
            assertThat(id).matches("[0-9a-f]{16}");
            assertThat(folder.log()).isEmptyDirectory();
            assertThat(folder.nodeId(new Random(2))).isEqualTo(id);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "0123456789abcde", "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0"})
    void refusesAnInvalidNodeId(String text) throws IOException {
        try (DataFolder folder = DataFolder.open(temp)) {
            var _ = folder.nodeId(new Random(1));
            Path file = Files.writeString(folder.path().resolve("node-id"), text);
            assertThatThrownBy(() -> folder.nodeId(new Random(2)))
                    .hasMessageEndingWith(
                            file
                                    + " contains no node id (expected: 16 hex digits)"
                                    + " (folder-damaged; remedy: restore the data folder from a"
                                    + " backup, or empty it)");
        }
    }

    @Test
    void refusesANodeIdWithoutLogAndALogWithoutNodeId() throws IOException {
        try (DataFolder folder = DataFolder.open(temp)) {
            String id = folder.nodeId(new Random(1));
            Path file = folder.path().resolve("node-id");
            Files.delete(folder.log());
            assertThatThrownBy(() -> folder.nodeId(new Random(2)))
                    .hasMessageContaining(folder.log() + " is missing, but there is " + file);
            Files.createDirectory(folder.log());
            assertThat(folder.nodeId(new Random(2))).isEqualTo(id);
            Files.delete(file);
            Files.createFile(folder.log().resolve("votes"));
            assertThatThrownBy(() -> folder.nodeId(new Random(2)))
                    .hasMessageContaining(file + " is missing, but there is " + folder.log());
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void closesANewAndAnExistingFolderToOtherUsers() throws IOException {
        Path path = temp.resolve("data");
        DataFolder.open(path).close();
        assertThat(modeOf(path)).isEqualTo("rwx------");

        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        DataFolder.open(path).close();
        assertThat(modeOf(path)).isEqualTo("rwx------");
    }

    /** A folder with the sticky bit takes the same path as a volume of another owner. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void closesTheEntriesOfAFolderThatMustStayOpen() throws IOException {
        Files.setAttribute(temp, "unix:mode", Integer.parseInt("1777", 8));
        Path old = Files.writeString(temp.resolve("configurations"), "secret");
        Files.setPosixFilePermissions(old, PosixFilePermissions.fromString("rw-rw-r--"));
        try (DataFolder folder = DataFolder.open(temp)) {
            var _ = folder.nodeId(new Random(1));
            assertThat(modeOf(temp)).isEqualTo("rwxrwxrwx");
            assertThat(modeOf(old)).isEqualTo("rw-------");
            assertThat(modeOf(folder.log())).isEqualTo("rwx------");
            assertThat(modeOf(temp.resolve("node-id"))).isEqualTo("rw-------");
        }
    }

    private static String modeOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
