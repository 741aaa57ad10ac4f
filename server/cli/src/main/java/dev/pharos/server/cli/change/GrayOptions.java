package dev.pharos.server.cli.change;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The options that select the clients of a gray release, or stop the release. */
public final class GrayOptions {
    @Option(
            names = "--percent",
            paramLabel = "N",
            description =
                    "Send the gray release to this percentage of all client addresses, from 1 to"
                            + " 100. When you raise the percentage, the clients that were already"
                            + " selected stay selected.")
    private Optional<Integer> percent = Optional.empty();

    @Option(
            names = "--address",
            paramLabel = "IP",
            split = ",",
            description =
                    "Send the gray release to the clients with these addresses. These addresses"
                            + " replace any that you gave earlier. Run pharos config listeners to"
                            + " see the addresses of the clients.")
    private List<String> addresses = new ArrayList<>();

    @Option(
            names = "--stop",
            description =
                    "Stop the gray release. Its clients get the main version of the configuration"
                            + " again.")
    private boolean stops;

    public boolean stops() {
        return stops;
    }

    /**
     * Returns the request parameters that select the clients. The map is empty if no clients are
     * selected.
     */
    public Map<String, String> rule() throws IOException {
        Map<String, String> rule = new TreeMap<>();
        percent.ifPresent(share -> rule.put("percent", String.valueOf(share)));
        if (!addresses.isEmpty()) {
            rule.put("addresses", String.join(",", addresses));
        }
        if (stops && !rule.isEmpty()) {
            throw new PhrasedException(
                    new Phrase("--stop cannot be used together with --percent or --address"));
        }
        return rule;
    }

    /** Returns a readable description of the selected clients. */
    public Phrase clients() {
        return RequestText.rule(
                String.join(",", addresses) + percent.map(share -> "," + share + "%").orElse(""));
    }
}
