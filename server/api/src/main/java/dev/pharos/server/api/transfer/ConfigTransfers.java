package dev.pharos.server.api.transfer;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.config.ConfigBodies;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.transfer.TransferOutcome.Refusal;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.transfer.ConfigImportService;
import dev.pharos.server.service.config.transfer.ConfigImportService.Entry;
import dev.pharos.server.service.config.transfer.ConfigImportService.Progress;
import dev.pharos.server.service.config.transfer.ConfigImportService.Target;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.spi.Caller;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Exports, imports and clones configurations. */
public final class ConfigTransfers {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss").withZone(ZoneOffset.UTC);

    private final ConfigService configs;
    private final ConfigImportService imports;
    private final ConfigBodies bodies;

    /**
     * The interval between progress reports while an import waits for another import. The interval
     * is shorter than the idle timeout of HTTP connections, so that the caller's connection stays
     * open.
     */
    private static final Duration WAITING_INTERVAL = Duration.ofSeconds(5);

    /**
     * Allows only one archive at a time to be unpacked and stored, because each archive may use a
     * sixth of the heap.
     */
    private final Lock unpacking = new ReentrantLock(true);

    public ConfigTransfers(
            ConfigService configs, ConfigImportService imports, ConfigBodies bodies) {
        this.configs = configs;
        this.imports = imports;
        this.bodies = bodies;
    }

    /**
     * Returns an archive of the configurations with the given ids. If {@code ids} is empty, it
     * exports the configurations that match {@code search}.
     *
     * @param isSecondForm whether the archive includes all metadata of each configuration
     */
    public HttpResponse export(
            HttpCall call,
            Caller caller,
            List<Long> ids,
            Optional<Namespace> namespaceOfIds,
            ConfigSearch search,
            boolean isSecondForm) {
        Page.Request all = new Page.Request(1, Integer.MAX_VALUE);
        List<Configuration> selected =
                ids.isEmpty()
                        ? configs.search(caller, search, all).items()
                        : findAll(caller, ids, namespaceOfIds);
        // An export by search omits the parts that the caller may not read. That is safe,
        // because an import refuses an incomplete skill.
        Stream<Configuration> lacking =
                ids.isEmpty()
                        ? configs.internal().lacking(selected).stream()
                                .filter(part -> configs.mayRead(caller, part.key()))
                        : lackingParts(caller, selected);
        List<Configuration> chosen = Stream.concat(selected.stream(), lacking).toList();
        String name = "nacos_config_export_" + STAMP.format(Instant.now()) + ".zip";
        List<GrayName> leftOut = new ArrayList<>();
        chosen.forEach(config -> leftOut.addAll(grays(caller, config)));
        if (ids.isEmpty()) {
            configs.searchGrayOnly(caller, search).stream()
                    .flatMap(GrayName::allOf)
                    .forEach(leftOut::add);
        }
        ConfigArchive zip = new ConfigArchive(chosen, leftOut, isSecondForm);
        HttpResponse archive =
                bodies.archive(call, chosen, zip::writeTo)
                        .withHeader("Content-Disposition", "attachment;filename=" + name);
        return leftOut.isEmpty()
                ? archive
                : archive.withHeader("Gray-Releases-Left-Out", String.valueOf(leftOut.size()));
    }

    private List<GrayName> grays(Caller caller, Configuration config) {
        return configs.find(caller, config.key()).stream()
                .flatMap(view -> GrayName.allOf(view.value()))
                .toList();
    }

    private List<Configuration> findAll(
            Caller caller, List<Long> ids, Optional<Namespace> namespace) {
        return ids.stream()
                .flatMap(id -> configs.findById(caller, id).stream())
                .filter(config -> config.isIn(namespace))
                .toList();
    }

    /**
     * Returns the other configurations of the selected skills, prompts, MCP servers and agents. The
     * caller must be allowed to read them.
     */
    private Stream<Configuration> lackingParts(Caller caller, List<Configuration> selection) {
        return configs.internal().lacking(selection).stream()
                .flatMap(part -> configs.findFormal(caller, part.key()).stream());
    }

    /** Imports the configurations of an archive. Blocks the caller. */
    public TransferOutcome importArchive(
            Optional<HttpCall.Upload> file, Caller caller, Target target, Progress progress) {
        Function<ArchiveReader.Contents, TransferOutcome> store =
                contents -> {
                    var report = imports.store(caller, target, contents.entries(), progress);
                    return TransferOutcome.of(
                            Optional.empty(), report, contents.remarks(), List.of());
                };
        return unpack(file, target, progress, TransferOutcome::refused, store);
    }

    /** Previews {@link #importArchive} without changing anything. Blocks the caller. */
    public ImportPreview preview(Optional<HttpCall.Upload> file, Caller caller, Target target) {
        return unpack(
                file,
                target,
                Progress.UNOBSERVED,
                ImportPreview::refused,
                contents ->
                        ImportPreview.of(
                                Optional.empty(),
                                imports.preview(caller, target, contents.entries()),
                                contents.remarks()));
    }

    /**
     * Unpacks an archive and passes its contents to {@code use}. If the archive cannot be imported,
     * passes the reason to {@code refuse} instead.
     */
    private <T> T unpack(
            Optional<HttpCall.Upload> file,
            Target target,
            Progress progress,
            BiFunction<Refusal, List<FileRemark>, T> refuse,
            Function<ArchiveReader.Contents, T> use) {
        if (file.isEmpty()) {
            return refuse.apply(Refusal.NO_FILE, List.of());
        }
        if (!imports.isKnown(target.namespace())) {
            return refuse.apply(Refusal.NAMESPACE_UNKNOWN, List.of());
        }
        if (!ZipReader.isZip(file.get().content())) {
            return refuse.apply(Refusal.NO_ZIP, List.of());
        }
        if (!awaitTurn(progress)) {
            return refuse.apply(Refusal.EMPTY, List.of());
        }
        try {
            ArchiveReader.Contents contents =
                    ArchiveReader.read(file.get().content(), configs.contentMaxBytes());
            return contents.entries().isEmpty()
                    ? refuse.apply(Refusal.EMPTY, contents.remarks())
                    : use.apply(contents);
        } finally {
            unpacking.unlock();
        }
    }

    /**
     * Waits for the lock {@link #unpacking}. Meanwhile it sends progress reports, which keep the
     * caller's connection open. Returns false if the caller has disconnected or the thread is
     * interrupted.
     */
    private boolean awaitTurn(Progress progress) {
        try {
            while (!unpacking.tryLock(WAITING_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                if (!progress.reached(0, 0)) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * A configuration to clone. If {@code group} or {@code dataId} is empty, the copy gets the
     * group or the data id of the original.
     */
    public record Selected(long id, Optional<String> group, Optional<String> dataId) {}

    /** Copies configurations to new names or to another namespace. Blocks the caller. */
    public TransferOutcome clone(
            List<Selected> selected, Optional<Namespace> source, Caller caller, Target target) {
        Sources found = sources(selected, source, caller, target);
        return found.refusal()
                .map(refusal -> TransferOutcome.refused(refusal, found.remarks()))
                .orElseGet(
                        () ->
                                TransferOutcome.of(
                                        Optional.empty(),
                                        imports.store(
                                                caller,
                                                target,
                                                found.entries(),
                                                Progress.UNOBSERVED),
                                        found.remarks(),
                                        found.leftOut()));
    }

    /** Previews {@link #clone} without changing anything. Blocks the caller. */
    public ImportPreview previewClone(List<Selected> selected, Caller caller, Target target) {
        Sources found = sources(selected, Optional.empty(), caller, target);
        return found.refusal()
                .map(refusal -> ImportPreview.refused(refusal, found.remarks()))
                .orElseGet(
                        () ->
                                ImportPreview.of(
                                        Optional.empty(),
                                        imports.preview(caller, target, found.entries()),
                                        found.remarks()));
    }

    /** The entries of a clone, and the gray releases that it leaves out. */
    private record Sources(
            Optional<Refusal> refusal,
            List<Entry> entries,
            List<FileRemark> remarks,
            List<GrayName> leftOut) {}

    private Sources sources(
            List<Selected> selected, Optional<Namespace> source, Caller caller, Target target) {
        if (selected.isEmpty() || !imports.isKnown(target.namespace())) {
            Refusal refusal =
                    selected.isEmpty() ? Refusal.NOTHING_SELECTED : Refusal.NAMESPACE_UNKNOWN;
            return new Sources(Optional.of(refusal), List.of(), List.of(), List.of());
        }
        List<Entry> entries = new ArrayList<>();
        List<Configuration> keepingName = new ArrayList<>();
        List<FileRemark> remarks = new ArrayList<>();
        List<GrayName> leftOut = new ArrayList<>();
        for (Selected one : selected.stream().distinct().toList()) {
            Optional<Configuration> found =
                    configs.findById(caller, one.id()).filter(config -> config.isIn(source));
            if (found.isEmpty()) {
                Phrase reason = new Phrase("no configuration has this id");
                remarks.add(
                        new FileRemark(
                                FileRemark.Kind.UNRECOGNIZED, String.valueOf(one.id()), reason));
                continue;
            }
            ConfigKey key = found.get().key();
            String group = one.group().orElse(key.group());
            String dataId = one.dataId().orElse(key.dataId());
            ConfigKey named = new ConfigKey(key.namespace(), group, dataId);
            if (named.equals(key)) {
                keepingName.add(found.get());
            } else {
                requireOrdinary(named, found.get());
            }
            entries.add(Entry.of(found.get(), group, dataId));
            leftOut.addAll(grays(caller, found.get()));
        }
        lackingParts(caller, keepingName)
                .forEach(
                        part ->
                                entries.add(
                                        Entry.of(part, part.key().group(), part.key().dataId())));
        return new Sources(
                Optional.of(Refusal.EMPTY).filter(_ -> entries.isEmpty()),
                entries,
                remarks,
                leftOut);
    }

    /**
     * Refuses a renamed copy that would be an internal configuration, because the contents would
     * still have the old name.
     */
    private static void requireOrdinary(ConfigKey renamed, Configuration source) {
        Optional<InternalConfig> owner = InternalConfig.of(renamed, source.metadata());
        if (owner.isPresent()) {
            throw FaultException.failedPrecondition(
                    new Phrase("configuration"),
                    source.key(),
                    new Phrase(
                                    "the renamed copy would be a part of {owner}."
                                            + " Keep the name, or {remedy}")
                            .with("owner", owner.get().phrase())
                            .with("remedy", owner.get().remedy()));
        }
    }
}
