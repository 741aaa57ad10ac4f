package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ai.JsonLayouts;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.Difference.Part;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.remote.link.RemoteConfigs;
import dev.pharos.server.remote.link.RemoteReader;
import dev.pharos.server.service.link.configs.ConfigComparison;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** Compares the configurations that two running servers serve. */
public final class Comparison {
    private final RemoteConfigs there;
    private final RemoteConfigs here;
    private final SortedSet<Difference> differences = new ConcurrentSkipListSet<>();

    private static final Phrase ADAPTED =
            new Phrase(
                    "these copies differ only in their scope or namespace, because an import"
                            + " makes a public skill private: {files}");

    private final Set<String> adapted = new ConcurrentSkipListSet<>();
    private volatile Phrase grayFailure = Phrase.EMPTY;

    public Comparison(RemoteReader there, NodeClient here) throws IOException {
        this.there = there.configs();
        this.here = SourceLogin.readerOf(here).configs();
    }

    /**
     * Compares the configurations of all namespaces, prints the differences, and returns the exit
     * code. Fails if either server does not answer or refuses a request.
     */
    int run(OutputFormat format) throws IOException {
        Progress progress = format.progress();
        int compared = 0;
        SortedSet<Namespace> namespaces = new TreeSet<>();
        namespaces.add(Namespace.PUBLIC);
        there.namespaces().forEach(one -> namespaces.add(one.namespace()));
        here.namespaces().forEach(one -> namespaces.add(one.namespace()));
        for (Namespace namespace : namespaces) {
            SortedSet<ConfigKey> keys = new TreeSet<>(there.md5s(namespace).keySet());
            keys.addAll(here.md5s(namespace).keySet());
            Set<ConfigKey> unclear = there.unclear(namespace).keySet();
            keys.addAll(unclear);
            keys.removeIf(key -> ConfigImporter.NAMES.key(key).isPresent());
            compared += keys.size();
            ParallelTasks.forEach(
                    keys,
                    progress.of(
                            new Phrase("configurations of {namespace}")
                                    .with("namespace", namespace)),
                    key -> compare(key, unclear.contains(key)));
        }
        print(format, compared);
        return differences.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    private void print(OutputFormat format, int compared) {
        format.result(
                json ->
                        json.number("configurations", compared)
                                .objects("differences", differences, Comparison::write));
        if (!differences.isEmpty()) {
            format.listing(differences)
                    .column(new Phrase("CONFIGURATION"), Difference::key)
                    .column(new Phrase("DIFFERENCE"), Difference::description)
                    .column(new Phrase("MD5 THERE"), Difference::there)
                    .column(new Phrase("MD5 HERE"), Difference::here)
                    .print();
        }
        format.line(
                new Phrase(
                                "{configurations} {configurations:configuration|configurations},"
                                        + " {differences} {differences:difference|differences}")
                        .with("configurations", compared)
                        .with("differences", differences.size()));
        format.noteSome(ADAPTED, List.copyOf(adapted));
        if (!grayFailure.isEmpty()) {
            format.note(ConfigImporter.GRAYS_HIDDEN.with("reason", grayFailure));
        }
    }

    private static void write(JsonWriter json, Difference one) {
        json.text("namespace", one.key().namespace().id())
                .text("group", one.key().group())
                .text("dataId", one.key().dataId())
                .text("difference", one.description().english())
                .text("md5There", one.there())
                .text("md5Here", one.here());
    }

    private void compare(ConfigKey key, boolean isUnclear) throws IOException {
        if (isUnclear) {
            add(key, Part.UNCLEAR, "", "");
            return;
        }
        ConfigComparison both = ConfigComparison.of(here, there, key);
        String own = Version.md5Of(both.here());
        String other = Version.md5Of(both.there());
        if (!both.grayFailure().isEmpty()) {
            grayFailure = both.grayFailure();
        }
        if (!both.hasSameContent() && !isAdaptedCopy(both)) {
            add(key, Part.CONTENT, other, own);
        } else if (!both.hasSameContent()) {
            adapted.add(key.toString());
        } else if (own.equals(other)) {
            compareServed(both, own);
        }
        if (both.hasSameContent() && !both.hasSameDetails()) {
            add(key, Part.DETAILS, other, own);
        }
        if (!both.hasSameGrays()) {
            add(key, Part.GRAY, md5(both.graysThere()), md5(both.graysHere()));
        }
    }

    /**
     * Returns whether the node has what an import writes, such as a private copy of a public skill.
     */
    private static boolean isAdaptedCopy(ConfigComparison both) {
        return both.there()
                .map(
                        one ->
                                JsonLayouts.ALL.copied(
                                        both.key(), one.content().text(), Optional.empty()))
                .equals(both.here().map(one -> one.content().text()));
    }

    /** Checks that clients really get the content that both servers have stored. */
    private void compareServed(ConfigComparison both, String md5) throws IOException {
        ConfigKey key = both.key();
        if (!there.storedMd5(key).equals(here.storedMd5(key))) {
            add(key, Part.MD5, there.storedMd5(key), here.storedMd5(key));
        }
        // With a gray release, a read could return the gray content.
        if (both.graysThere().isEmpty() && both.grayFailure().isEmpty()) {
            there.servedMd5(key)
                    .filter(served -> !served.equals(md5))
                    .ifPresent(served -> add(key, Part.SERVED, served, md5));
        }
    }

    private void add(ConfigKey key, Part part, String other, String own) {
        differences.add(new Difference(key, part, other, own));
    }

    private static String md5(List<ConfigSide.Gray> grays) {
        return grays.isEmpty() ? "" : grays.getFirst().content().md5();
    }
}
