package dev.pharos.testkit.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Table of the tests that each client and each example passed, failed and skipped. It is written to
 * {@code target/clients.txt} after all tests; {@code ./pharos test} prints it.
 *
 * <p>Thread: any.
 */
final class ClientTable implements AutoCloseable {
    private static final String ROW = "%-27s %-7s %-32s %s%n";

    private final Map<ClientRelease, Row> rows = new TreeMap<>();
    private final Map<Example, Row> examples = new TreeMap<>();

    /** Results of one client: the names of its tests, and the skipped ones by reason. */
    private record Row(
            List<String> passed, List<String> failed, Map<String, List<String>> leftOut) {
        Row() {
            this(new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
        }

        private String text(String title) {
            String missed =
                    leftOut.entrySet().stream()
                            .map(
                                    one ->
                                            String.join(", ", one.getValue())
                                                    + " ("
                                                    + one.getKey()
                                                    + ")")
                            .collect(Collectors.joining("; "));
            String failures = failed.isEmpty() ? "-" : String.join(", ", failed);
            return ROW.formatted(title, passed.size(), failures, missed.isEmpty() ? "-" : missed);
        }
    }

    synchronized void passed(ClientRelease release, String test) {
        row(release).passed.add(test);
    }

    synchronized void failed(ClientRelease release, String test) {
        row(release).failed.add(test);
    }

    synchronized void leftOut(ClientRelease release, String test, String reason) {
        row(release).leftOut.computeIfAbsent(reason, _ -> new ArrayList<>()).add(test);
    }

    synchronized void passed(Example example, String test) {
        row(example).passed.add(test);
    }

    synchronized void failed(Example example, String test) {
        row(example).failed.add(test);
    }

    synchronized void leftOut(Example example, String test, String reason) {
        List<String> tests = row(example).leftOut.computeIfAbsent(reason, _ -> new ArrayList<>());
        if (!tests.contains(test)) {
            tests.add(test);
        }
    }

    private Row row(ClientRelease release) {
        return rows.computeIfAbsent(release, _ -> new Row());
    }

    private Row row(Example example) {
        return examples.computeIfAbsent(example, _ -> new Row());
    }

    @Override
    public synchronized void close() throws IOException {
        StringBuilder text =
                new StringBuilder(ROW.formatted("client", "passed", "failed", "left out"));
        rows.forEach((release, row) -> text.append(row.text(release.title())));
        examples.forEach((example, row) -> text.append(row.text(example.title())));
        Files.writeString(Path.of("target", "clients.txt"), text);
    }
}
