package dev.pharos.testkit.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestHttp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a node with a small heap survives many large requests at the same time. */
@Tag("all")
final class LargeRequestsFaultIT {
    private static final String CONFIGS = "/nacos/v1/cs/configs?";
    private static final String BOUNDARY = "boundary";
    private static final int FILES = 30;
    private static final int FILE_BYTES = 1_000_000;
    private static final int AT_ONCE = 20;

    /**
     * The test reads the responses one by one, so the last response may wait for minutes. The
     * imports also wait for each other in the Raft log.
     */
    private final NodeProcess node =
            NodeProcess.start(
                    Path.of("target", "fault", "large"),
                    "--set=pharos.http.write-timeout=10m",
                    "--set=pharos.log.write-timeout=5m");

    private final TestHttp http = new TestHttp();

    @AfterEach
    void close() {
        http.close();
        node.close();
    }

    @Test
    void servesManyImportsAndLongPagesAtOnce() throws IOException {
        HttpRequest.Builder archive =
                request("import=true&namespace=&policy=OVERWRITE")
                        .header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
                        .POST(BodyPublishers.ofByteArray(upload()));
        for (InputStream answer : all(archive)) {
            assertThat(new String(answer.readAllBytes(), ISO_8859_1))
                    .contains("\"succCount\":" + FILES);
        }

        HttpRequest.Builder page =
                request("search=blur&dataId=&group=&pageNo=1&pageSize=" + FILES).GET();
        for (InputStream answer : all(page)) {
            assertThat(answer.transferTo(OutputStream.nullOutputStream()))
                    .isGreaterThan(FILES * FILE_BYTES);
        }
    }

    private HttpRequest.Builder request(String query) {
        return HttpRequest.newBuilder(URI.create("http://" + node.address() + CONFIGS + query));
    }

    /** Sends a request many times at once, and returns the bodies, which are read later. */
    private List<InputStream> all(HttpRequest.Builder request) {
        List<CompletableFuture<HttpResponse<InputStream>>> answers =
                IntStream.range(0, AT_ONCE)
                        .mapToObj(_ -> http.sendAsync(request, BodyHandlers.ofInputStream()))
                        .toList();
        return answers.stream().map(CompletableFuture::join).map(HttpResponse::body).toList();
    }

    /** Returns a form with a small archive of large files. */
    private static byte[] upload() throws IOException {
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        String head =
                "--"
                        + BOUNDARY
                        + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"x\"";
        form.write((head + "\r\n\r\n").getBytes(ISO_8859_1));
        ZipOutputStream zip = new ZipOutputStream(form);
        for (int i = 0; i < FILES; i++) {
            zip.putNextEntry(new ZipEntry("group/large-" + i));
            zip.write("x".repeat(FILE_BYTES).getBytes(ISO_8859_1));
            zip.closeEntry();
        }
        zip.finish();
        form.write(("\r\n--" + BOUNDARY + "--\r\n").getBytes(ISO_8859_1));
        return form.toByteArray();
    }
}
