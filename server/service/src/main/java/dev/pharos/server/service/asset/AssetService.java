package dev.pharos.server.service.asset;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.asset.Asset.Status;
import dev.pharos.server.service.asset.Asset.Version;
import dev.pharos.server.service.asset.AssetStore.Index;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.AssetName.Kind;
import dev.pharos.server.service.versioned.VersionStore;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Manages skills and prompts, and selects the versions that clients get.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe. All methods may
 * block.
 */
public final class AssetService {
    private static final Pattern SKILL_NAME =
            Pattern.compile("(?!.*\\.\\.)[\\p{L}\\p{Nd}][\\p{L}\\p{Nd}_.-]{0,63}");

    /** The length of the database column for application names, which holds the key of a prompt. */
    private static final int PROMPT_KEY_MAX = 128;

    private final VersionStore versions;
    private final AssetStore store;

    /**
     * An asset as operators see it.
     *
     * @param updateTime the time of the last change, in milliseconds since 1970
     * @param problem why the asset cannot be read. The asset then has no versions.
     */
    public record Entry(
            AssetName name,
            Asset asset,
            long updateTime,
            Optional<Phrase> problem,
            String digest) {}

    /** The version that a client asks for. A number wins over a label. */
    public record Selector(Optional<String> version, Optional<String> label) {
        public static final Selector LATEST = new Selector(Optional.empty(), Optional.empty());

        private Optional<String> in(Map<String, String> labels) {
            return version.or(() -> Optional.ofNullable(labels.get(label.orElse(Asset.LATEST))));
        }

        private Optional<Version> in(Asset asset) {
            return in(asset.labels()).flatMap(asset::find);
        }
    }

    /**
     * How to store a new draft.
     *
     * @param version the number that the caller wants
     * @param replaces whether an existing draft may be replaced
     */
    public record Draft(Optional<String> version, boolean replaces, String commitMsg) {}

    public AssetService(VersionStore versions, AssetFormat format) {
        this.versions = versions;
        this.store = new AssetStore(versions, format);
    }

    /** Returns the skills or the prompts whose names match, sorted by name. */
    public List<Entry> list(
            Caller caller, Kind kind, Namespace namespace, Predicate<String> names) {
        return store.scan(caller, namespace).entrySet().stream()
                .filter(one -> one.getKey().kind() == kind && names.test(one.getKey().name()))
                .map(one -> listed(caller, one.getKey(), one.getValue()))
                .sorted(Comparator.comparing(one -> one.name().name()))
                .toList();
    }

    private Entry listed(Caller caller, AssetName name, List<Configuration> owned) {
        try {
            return entry(caller, name, owned);
        } catch (FaultException unreadable) {
            return new Entry(
                    name,
                    Asset.NEW,
                    0,
                    Optional.of(unreadable.phrase()),
                    VersionStore.digest(owned.stream()));
        }
    }

    public Entry get(Caller caller, AssetName name) {
        List<Configuration> owned = owned(caller, name);
        // Reading comes first, so that a missing permission is not reported as a missing asset.
        Entry entry = entry(caller, name, owned);
        if (owned.isEmpty()) {
            throw missing(name, Selector.LATEST);
        }
        return entry;
    }

    private Entry entry(Caller caller, AssetName name, List<Configuration> owned) {
        long changed = owned.stream().mapToLong(one -> one.modified().atMillis()).max().orElse(0);
        return new Entry(
                name,
                store.load(caller, name, owned).asset(),
                changed,
                Optional.empty(),
                VersionStore.digest(owned.stream()));
    }

    private List<Configuration> owned(Caller caller, AssetName name) {
        return store.scan(caller, name.namespace()).getOrDefault(name, List.of());
    }

    /** Returns the online version of a skill that a client asks for. */
    public SkillFiles skill(Caller caller, AssetName name, Selector selector) {
        return findSkill(caller, name, selector).orElseThrow(() -> missing(name, selector));
    }

    private Optional<SkillFiles> findSkill(Caller caller, AssetName name, Selector selector) {
        return whileListed(name, () -> readSkill(caller, name, selector));
    }

    /**
     * Runs a read that follows an index to its files. If a removal has overtaken the read, the
     * missing files are no damage, so the read starts again with the new index.
     */
    private <T> T whileListed(AssetName name, Supplier<T> read) {
        List<?> before = indexes(name);
        try {
            return read.get();
        } catch (FaultException e) {
            if (before.equals(indexes(name))) {
                throw e;
            }
            return read.get();
        }
    }

    private List<?> indexes(AssetName name) {
        var stored = store.store().configs().internal().stored();
        return List.of(stored.formal(name.published()), stored.formal(name.state()));
    }

    private Optional<SkillFiles> readSkill(Caller caller, AssetName name, Selector selector) {
        Index index =
                store.read(caller, name.published(), Index.class)
                        .orElseThrow(() -> missing(name, Selector.LATEST));
        String number = selector.in(index.labels()).orElse("");
        return Optional.ofNullable(index.versions().get(number))
                .map(paths -> new SkillFiles(number, store.files(caller, name, number, paths)));
    }

    /** Returns any version of a skill, also a draft. */
    public SkillFiles skill(Caller caller, AssetName name, Version version) {
        return new SkillFiles(
                version.version(), store.files(caller, name, version.version(), version.files()));
    }

    /** Returns the online version of a prompt that a client asks for. */
    public Prompt prompt(Caller caller, AssetName name, Selector selector) {
        return whileListed(name, () -> readPrompt(caller, name, selector));
    }

    private Prompt readPrompt(Caller caller, AssetName name, Selector selector) {
        if (selector.equals(Selector.LATEST)) {
            return store.prompts()
                    .latestPrompt(caller, name)
                    .orElseThrow(() -> missing(name, selector));
        }
        Version version =
                findOnline(caller, name, selector).orElseThrow(() -> missing(name, selector));
        return prompt(caller, name, version);
    }

    private Optional<Version> findOnline(Caller caller, AssetName name, Selector selector) {
        Asset asset = store.load(caller, name, List.of()).asset();
        return selector.in(asset).filter(one -> one.status() == Status.ONLINE);
    }

    /** Returns any version of a prompt, also a draft. */
    public Prompt prompt(Caller caller, AssetName name, Version version) {
        return store.prompts().prompt(caller, name, version.version());
    }

    /** Returns the version that an operator asks for, whatever its status is. */
    public Version version(Caller caller, AssetName name, Selector selector) {
        return selector.in(get(caller, name).asset()).orElseThrow(() -> missing(name, selector));
    }

    /**
     * Stores the files of a skill as its draft. If the number is taken, Pharos chooses the number.
     */
    public void draftSkill(Caller caller, AssetName name, Draft draft, List<AssetFile> files) {
        try {
            saveDraft(caller, name, draft, _ -> files, asset -> asset);
        } catch (FaultException refused) {
            // Encodes texts only after a refusal, because tools for Nacos cannot read the encoded
            // form.
            List<AssetFile> portable = files.stream().map(AssetFile::portable).toList();
            boolean isOfContent =
                    refused.fault() instanceof Fault.FailedPrecondition
                            || refused.fault() instanceof Fault.TooLarge;
            if (!isOfContent || portable.equals(files)) {
                throw refused;
            }
            saveDraft(caller, name, draft, _ -> portable, asset -> asset);
        }
    }

    /**
     * Stores a template as the draft of a prompt. A taken number is refused.
     *
     * @param then a further change, which is stored together with the draft
     */
    public Asset draftPrompt(
            Caller caller,
            AssetName name,
            Draft draft,
            String template,
            List<Prompt.Variable> variables,
            UnaryOperator<Asset> then) {
        long now = versions.runtime().millis();
        return saveDraft(
                caller,
                name,
                draft,
                number -> {
                    if (!draft.version().orElse(number).equals(number)) {
                        throw FaultException.failedPrecondition(
                                Topic.VERSION,
                                draft.version().get(),
                                new Phrase("it exists already"));
                    }
                    return List.of(
                            new Prompt(name.name(), number, template, variables, now, "")
                                    .file(store.format()));
                },
                then);
    }

    private Asset saveDraft(
            Caller caller,
            AssetName name,
            Draft draft,
            Function<String, List<AssetFile>> filesOfVersion,
            UnaryOperator<Asset> then) {
        Map<ConfigKey, AssetFile> drafted = new TreeMap<>();
        return write(
                caller,
                name,
                drafted,
                before -> {
                    String number = draftNumber(name, before, draft);
                    List<AssetFile> files = filesOfVersion.apply(number);
                    requireEncryptable(name, number);
                    drafted.clear();
                    files.forEach(file -> drafted.put(name.file(number, file.path()), file));
                    List<String> paths = files.stream().map(AssetFile::path).toList();
                    long now = versions.runtime().millis();
                    Version version =
                            new Version(
                                    number,
                                    Status.DRAFT,
                                    versions.configs().authorOf(caller),
                                    draft.commitMsg(),
                                    now,
                                    paths);
                    return then.apply(before.withoutDraft().with(version));
                });
    }

    /** A skill has stricter rules than a prompt, because its name becomes a folder on clients. */
    private static void requireValid(AssetName name) {
        if (name.kind() == Kind.PROMPT) {
            Optional<Phrase> expected =
                    AllowedCharacters.LETTERS.expected(name.name(), PROMPT_KEY_MAX);
            if (expected.isPresent()) {
                throw FaultException.invalid("promptKey", name.name(), expected.get());
            }
        } else if (!SKILL_NAME.matcher(name.name()).matches()) {
            throw FaultException.invalid(
                    "name",
                    name.name(),
                    new Phrase(
                            "at most 64 letters, digits, '-', '_' and single dots,"
                                    + " beginning with a letter or a digit"));
        }
    }

    private static String draftNumber(AssetName name, Asset asset, Draft draft) {
        if (asset.versions().isEmpty()) {
            requireValid(name);
        }
        if (asset.draft().isPresent() && !draft.replaces()) {
            throw FaultException.failedPrecondition(
                    Topic.VERSION,
                    asset.draft().get(),
                    new Phrase(
                                    "{asset} already has this draft; submit, delete"
                                            + " or overwrite the draft")
                            .with("asset", name.phrase()));
        }
        return draft.version()
                .filter(number -> asset.withoutDraft().find(number).isEmpty())
                .or(asset::draft)
                .orElseGet(() -> VersionNumbers.require(VersionNumbers.next(asset)));
    }

    /**
     * Refuses a secret whose group would be hashed, because only the group marks a file as secret.
     */
    private static void requireEncryptable(AssetName name, String number) {
        if (name.name().startsWith(ConfigKey.CIPHER)
                && !name.file(number, SkillFiles.MAIN).isCipher()) {
            throw FaultException.invalid(
                    "name",
                    name.name(),
                    new Phrase(
                            "a shorter name; with the prefix cipher-, the name and"
                                    + " the version may have 55 bytes together"));
        }
    }

    /** Changes the state of an existing asset, and returns the new state. */
    public Asset change(Caller caller, AssetName name, UnaryOperator<Asset> change) {
        return write(
                caller,
                name,
                Map.of(),
                before -> {
                    if (before.versions().isEmpty()) {
                        throw missing(name, Selector.LATEST);
                    }
                    return change.apply(before);
                });
    }

    /** Removes an asset with all its versions. */
    public void remove(Caller caller, AssetName name) {
        StageFailures.await(versions.configs().catchUp());
        versions.change(
                caller,
                () -> {
                    List<Configuration> owned = owned(caller, name);
                    List<ConfigEdit> edits = store.removal(caller, name, owned);
                    requireExpected(caller, name);
                    if (owned.isEmpty()) {
                        throw missing(name, Selector.LATEST);
                    }
                    return edits;
                });
    }

    private Asset write(
            Caller caller,
            AssetName name,
            Map<ConfigKey, AssetFile> drafted,
            UnaryOperator<Asset> change) {
        AtomicReference<Asset> written = new AtomicReference<>(Asset.NEW);
        StageFailures.await(versions.configs().catchUp());
        versions.change(
                caller,
                () -> {
                    AssetStore.Loaded before = store.load(caller, name, owned(caller, name));
                    requireExpected(caller, name);
                    Asset after = change.apply(before.asset());
                    written.set(after);
                    return store.edits(caller, before, after, drafted);
                });
        return written.get();
    }

    /** Call this after reading the state, because an edit detects only changes after that read. */
    private void requireExpected(Caller caller, AssetName name) {
        if (!caller.expected().isAny()) {
            caller.expected()
                    .require(VersionStore.digest(owned(caller, name).stream()), name.name());
        }
    }

    private static FaultException missing(AssetName name, Selector selector) {
        Phrase kind = name.kind() == Kind.SKILL ? new Phrase("skill") : new Phrase("prompt");
        return FaultException.notFound(
                kind,
                name.name()
                        + selector.version().or(selector::label).map(one -> "@" + one).orElse(""));
    }
}
