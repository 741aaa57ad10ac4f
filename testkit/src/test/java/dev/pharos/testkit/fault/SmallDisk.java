package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * A file system of a few megabytes in memory. It needs the right to mount; without it, the test is
 * skipped.
 */
public record SmallDisk(Path folder) implements AutoCloseable {
    /** The file system allocates whole pages. */
    static final int PAGE_BYTES = 4096;

    public static SmallDisk at(Path folder, int megabytes) throws IOException {
        Path absolute = Files.createDirectories(folder.toAbsolutePath());
        new SmallDisk(absolute).close(); // removes what an aborted run has left
        String size = "size=" + megabytes + "m";
        assumeThat(run("mount", "-t", "tmpfs", "-o", size, "tmpfs", absolute.toString()))
                .as("mount a tmpfs")
                .isZero();
        return new SmallDisk(absolute);
    }

    /** Returns a disk that can also {@link #hang}: ext4 in an image, which lies in memory. */
    public static SmallDisk withExt4(Path folder, int megabytes) throws IOException {
        SmallDisk disk = at(folder, megabytes);
        String image = disk.folder.resolve("image").toString();
        // The image covers the folder that holds it.
        boolean isMounted =
                run("mkfs.ext4", "-q", "-m0", "-b4096", image, (megabytes - 1) + "M") == 0
                        && run("mount", "-o", "loop", image, disk.folder.toString()) == 0;
        if (!isMounted) {
            disk.close();
        }
        assumeThat(isMounted).as("mount an image").isTrue();
        return disk;
    }

    /** Lets all writes wait until {@link #resume}. */
    public void hang() throws IOException {
        // At any other folder, fsfreeze would stop the file system of the machine.
        assertThat(isMounted(folder)).as("%s is a disk of its own", folder).isTrue();
        assertThat(run("fsfreeze", "--freeze", folder.toString())).isZero();
    }

    public void resume() throws IOException {
        assertThat(run("fsfreeze", "--unfreeze", folder.toString())).isZero();
    }

    private static boolean isMounted(Path folder) throws IOException {
        return run("mountpoint", "-q", folder.toString()) == 0;
    }

    long freeBytes() throws IOException {
        return Files.getFileStore(folder).getUsableSpace();
    }

    /** Fills the disk except for a number of pages. */
    public void leave(long pages) throws IOException {
        Files.deleteIfExists(largeFile());
        long fill = freeBytes() - pages * PAGE_BYTES;
        try (OutputStream out = Files.newOutputStream(largeFile())) {
            byte[] page = new byte[PAGE_BYTES];
            for (long written = 0; written < fill; written += PAGE_BYTES) {
                out.write(page);
            }
        } catch (IOException full) {
            if (pages > 0) {
                throw full;
            } // otherwise a node that writes too has taken the last pages
        }
    }

    public void makeRoom() throws IOException {
        Files.delete(largeFile());
    }

    private Path largeFile() {
        return folder.resolve("filler");
    }

    @Override
    public void close() {
        try {
            while (isMounted(folder)) {
                // Lazily: a process that has just ended, or was just started elsewhere, may use it.
                assertThat(run("umount", "--lazy", folder.toString())).isZero();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int run(String... words) throws IOException {
        Process process =
                new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        return process.onExit().orTimeout(1, TimeUnit.MINUTES).join().exitValue();
    }
}
