package dev.pharos.server.bootstrap.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostNameCacheTest {
    @Test
    void findsANameAsSoonAsItExists(@TempDir Path folder) throws Exception {
        Path hosts = Files.createFile(folder.resolve("hosts"));
        Process jvm =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Djdk.net.hosts.file=" + hosts,
                                "-cp",
                                System.getProperty("java.class.path"),
                                TwoLookups.class.getName(),
                                hosts.toString())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);

        assertThat(jvm.waitFor()).as(output).isZero();
        assertThat(hosts).as("written after the first lookup has failed").isNotEmptyFile();
    }

    /** Runs in a JVM of its own, because a JVM reads these properties once. */
    public static final class TwoLookups {
        private TwoLookups() {}

        public static void main(String[] words) throws IOException {
            HostNameCache.shorten();
            try {
                InetAddress.getAllByName("node");
            } catch (UnknownHostException _) {
                Files.writeString(Path.of(words[0]), "127.0.0.2 node\n");
                InetAddress.getAllByName("node");
            }
        }
    }
}
