package dev.pharos.server.cli.migrate;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.Difference.Part;
import dev.pharos.server.cli.migrate.source.ConfigCopy;
import dev.pharos.server.cli.migrate.source.GrayCopy;
import dev.pharos.server.cli.migrate.source.ServerReader;
import dev.pharos.server.cli.output.Progress;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** Compares the configurations that two running servers serve. */
public final class Comparison {
    private final ServerReader there;
    private final ServerReader here;
    private final SortedSet<Difference> differences = new ConcurrentSkipListSet<>();
    private int compared;

    public Comparison(ServerReader there, NodeClient here) throws IOException {
        this.there = there;
        this.here = ServerReader.ofNode(here);
    }

    /**
     * Compares the configurations of all namespaces. Fails if either server does not answer or
     * refuses a request.
     */
    public SortedSet<Difference> run(Progress progress) throws IOException {
        SortedSet<Namespace> namespaces = new TreeSet<>();
        namespaces.add(Namespace.PUBLIC);
        there.namespaces().forEach(one -> namespaces.add(one.id()));
        here.namespaces().forEach(one -> namespaces.add(one.id()));
        for (Namespace namespace : namespaces) {
            SortedSet<ConfigKey> keys = new TreeSet<>(there.configs(namespace));
            keys.addAll(here.configs(namespace));
            keys.removeIf(key -> Importer.NAMES.key(key).isPresent());
            compared += keys.size();
            ParallelTasks.forEach(
                    keys,
                    progress.of(
                            new Phrase("configurations of {namespace}", "{namespace} 的配置")
                                    .with(namespace)),
                    this::compare);
        }
        return differences;
    }

    /** Returns the number of configurations that exist on at least one of the two servers. */
    public int compared() {
        return compared;
    }

    private void compare(ConfigKey key) throws IOException {
        Optional<ConfigCopy> other = there.config(key);
        Optional<ConfigCopy> own = here.config(key);
        if (!text(other).equals(text(own))) {
            add(key, Part.CONTENT, computedMd5(other), computedMd5(own));
        } else if (!other.map(ConfigCopy::md5).equals(own.map(ConfigCopy::md5))) {
            String otherMd5 = other.map(ConfigCopy::md5).orElse("");
            add(key, Part.MD5, otherMd5, own.map(ConfigCopy::md5).orElse(""));
        }
        Optional<GrayCopy> otherGray = gray(there, key);
        Optional<GrayCopy> ownGray = gray(here, key);
        // Read the configuration from the other server as a client would, and check that the result
        // matches the stored content. Skip this if there is a gray release, because the read could
        // return the gray content.
        if (otherGray.isEmpty() && text(other).equals(text(own))) {
            String stored = computedMd5(own);
            there.servedMd5(key)
                    .filter(served -> !served.equals(stored))
                    .ifPresent(served -> add(key, Part.SERVED, served, stored));
        }
        boolean isSame =
                otherGray
                        .map(one -> ownGray.filter(one::isSame).isPresent())
                        .orElseGet(ownGray::isEmpty);
        if (!isSame) {
            String otherMd5 = otherGray.map(one -> one.content().md5()).orElse("");
            add(key, Part.GRAY, otherMd5, ownGray.map(one -> one.content().md5()).orElse(""));
        }
    }

    private void add(ConfigKey key, Part part, String other, String own) {
        differences.add(new Difference(key, part, other, own));
    }

    private static Optional<String> text(Optional<ConfigCopy> config) {
        return config.map(one -> one.content().text());
    }

    private static String computedMd5(Optional<ConfigCopy> config) {
        return config.map(one -> one.content().md5()).orElse("");
    }

    /**
     * Returns the gray release that selects clients by address. The API of Nacos does not show
     * other kinds of gray releases.
     */
    private static Optional<GrayCopy> gray(ServerReader server, ConfigKey key) throws IOException {
        return server.grays(key).stream()
                .filter(one -> one.rule() instanceof GrayRelease.AddressRule)
                .findFirst();
    }
}
