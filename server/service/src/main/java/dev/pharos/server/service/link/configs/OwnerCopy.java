package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.server.service.config.edit.InternalConfigs;
import dev.pharos.server.service.link.configs.ConfigPlan.Step;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import dev.pharos.server.service.link.side.ConfigSide.Write;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the writes to one {@link Owner}, and makes them so that clients never miss a part. */
final class OwnerCopy {
    /** The longest chain of references: the list of an MCP server, a version, and its tools. */
    private static final int DEPTH_MAX = 2;

    /** A larger owner would not fit into the default memory for configurations. */
    private static final long HELD_MAX_BYTES = Runtime.getRuntime().maxMemory() / 5;

    private final InternalConfigs internal;
    private final Owner owner;
    private final List<Write> writes = new ArrayList<>();
    private final Map<ConfigKey, List<ConfigKey>> references = new HashMap<>();
    private long heldBytes;

    OwnerCopy(InternalConfigs internal, Owner owner) {
        this.internal = internal;
        this.owner = owner;
    }

    void add(Step step, Optional<Version> wanted, Optional<Version> current)
            throws PhrasedException {
        // The contents of an export are in this node's memory anyway.
        heldBytes +=
                wanted.filter(_ -> step.imports()).map(one -> one.content().bytes()).orElse(0L);
        if (heldBytes > HELD_MAX_BYTES) {
            throw new PhrasedException(
                    new Phrase(
                                    "{owner} needs more than a fifth of the heap."
                                            + " Delete old versions at the source, or give the"
                                            + " node a larger heap")
                            .with("owner", owner.object().phrase()));
        }
        writes.add(new Write(step.key(), wanted, step.targetMd5()));
        wanted.or(() -> current)
                .map(LocalConfigs::stored)
                .ifPresent(one -> references.put(step.key(), internal.listedIn(step.key(), one)));
    }

    /** Publishes files before their index, and then removes an index before its files. Blocks. */
    void write(boolean imports, ConfigSide target, Pace pace) throws IOException {
        requireWhole(imports);
        writes.sort(
                Comparator.comparing((Write one) -> one.version().isEmpty())
                        .thenComparingInt(
                                one ->
                                        depth(one.key(), DEPTH_MAX)
                                                * (one.version().isEmpty() ? -1 : 1)));
        target.writeAll(writes, pace);
    }

    private int depth(ConfigKey key, int limit) {
        return limit == 0
                ? 0
                : references.getOrDefault(key, List.of()).stream()
                        .mapToInt(listed -> 1 + depth(listed, limit - 1))
                        .max()
                        .orElse(0);
    }

    /** Throws if the source is damaged, or if somebody is still writing its parts. */
    private void requireWhole(boolean imports) throws PhrasedException {
        Map<ConfigKey, Optional<ConfigChange.Version>> changes = new HashMap<>();
        writes.forEach(one -> changes.put(one.key(), one.version().map(LocalConfigs::stored)));
        List<Configuration> parts = owner.parts(internal);
        Set<ConfigKey> known = imports ? internal.damaged(parts) : Set.of();
        for (ConfigKey key : internal.damaged(parts, changes)) {
            if (!known.contains(key)) {
                throw new PhrasedException(
                        new Phrase(
                                        "{owner} needs the configuration {key}, which"
                                                + " is missing or invalid at the source")
                                .with("owner", owner.object().phrase())
                                .with("key", key));
            }
        }
    }
}
