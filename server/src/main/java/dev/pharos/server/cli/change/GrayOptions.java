package dev.pharos.server.cli.change;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Options that select the clients of a gray release, or stop it. */
public final class GrayOptions {
    @Option(
            names = "--percent",
            paramLabel = "N",
            description =
                    "For this share of all addresses, 1 to 100. A larger one keeps the clients of a"
                            + " smaller.")
    private Optional<Integer> percent = Optional.empty();

    @Option(
            names = "--address",
            paramLabel = "IP",
            split = ",",
            description =
                    "For these clients, instead of the earlier ones; config listeners shows them.")
    private List<String> addresses = new ArrayList<>();

    @Option(names = "--stop", description = "End it: its clients return to the published content.")
    private boolean stops;

    public boolean stops() {
        return stops;
    }

    /** Returns the selected clients as parameters; empty if there are none. */
    public Map<String, String> rule() throws IOException {
        Map<String, String> rule = new TreeMap<>();
        percent.ifPresent(share -> rule.put("percent", String.valueOf(share)));
        if (!addresses.isEmpty()) {
            rule.put("addresses", String.join(",", addresses));
        }
        if (stops && !rule.isEmpty()) {
            throw new IOException("--stop excludes --percent and --address");
        }
        return rule;
    }

    /** Returns the selected clients in words. */
    public String clients() {
        return RequestText.rule(
                String.join(",", addresses) + percent.map(share -> "," + share + "%").orElse(""));
    }
}
