package dev.pharos.server.service.asset;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.JsonWord;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The state of a skill or a prompt. A change that the state does not allow throws a {@code
 * FaultException}.
 *
 * <p>This record is stored as JSON, so the names of its components must not change.
 *
 * @param labels the version of each label
 * @param versions all versions, lowest number first
 */
public record Asset(Details details, Map<String, String> labels, List<Version> versions) {
    /** The label of the version that clients get by default. */
    public static final String LATEST = "latest";

    static final Asset NEW =
            new Asset(new Details("", "", true, Scope.PRIVATE), Map.of(), List.of());

    private static final int LABEL_MAX = 64;

    /** Whether {@code npx skills add} may download a skill without a login. */
    public enum Scope {
        PUBLIC,
        PRIVATE
    }

    /** Clients get only online versions. Only the draft can be replaced. */
    @JsonTypeName("AssetStatus")
    public enum Status implements JsonWord {
        DRAFT,
        ONLINE,
        OFFLINE
    }

    /**
     * The settings that belong to no version.
     *
     * @param description empty for a skill, whose description is in its SKILL.md
     * @param enable false if the whole skill is offline
     */
    public record Details(String description, String bizTags, boolean enable, Scope scope) {
        public Details describedAs(Optional<String> text, Optional<String> tags) {
            return new Details(text.orElse(description), tags.orElse(bizTags), enable, scope);
        }

        public Details withEnable(boolean other) {
            return new Details(description, bizTags, other, scope);
        }

        public Details withScope(Scope other) {
            return new Details(description, bizTags, enable, other);
        }
    }

    /**
     * One version of a skill or a prompt.
     *
     * @param updateTime when the files were written, in milliseconds since 1970
     * @param files the paths of the files
     */
    @JsonTypeName("AssetVersion")
    public record Version(
            String version,
            Status status,
            String author,
            String commitMsg,
            long updateTime,
            List<String> files) {
        public Version {
            files = List.copyOf(files);
        }

        Version with(Status other, List<String> paths) {
            return new Version(version, other, author, commitMsg, updateTime, paths);
        }
    }

    public Asset {
        Objects.requireNonNull(details);
        labels = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(labels)));
        versions =
                versions.stream()
                        .sorted(Comparator.comparing(Version::version, VersionNumbers.ORDER))
                        .toList();
    }

    public Optional<Version> find(String number) {
        return versions.stream().filter(one -> one.version().equals(number)).findFirst();
    }

    public Optional<String> draft() {
        return numbers(Status.DRAFT).stream().findFirst();
    }

    public Optional<String> latest() {
        return Optional.ofNullable(labels.get(LATEST));
    }

    /** Returns the latest version, or else the version with the highest number. */
    public Optional<Version> shown() {
        return latest().flatMap(this::find).or(() -> versions.reversed().stream().findFirst());
    }

    /** Returns whether the public index lists the latest version. */
    public boolean isPublic() {
        return details.enable()
                && details.scope() == Scope.PUBLIC
                && latest().filter(numbers(Status.ONLINE)::contains).isPresent();
    }

    public List<String> numbers(Status status) {
        return versions.stream()
                .filter(one -> one.status() == status)
                .map(Version::version)
                .toList();
    }

    public Asset withDetails(UnaryOperator<Details> change) {
        return new Asset(change.apply(details), labels, versions);
    }

    /** Adds a version, or replaces the version with the same number. */
    Asset with(Version version) {
        Stream<Version> others =
                versions.stream().filter(one -> !one.version().equals(version.version()));
        return new Asset(details, labels, Stream.concat(others, Stream.of(version)).toList());
    }

    public Asset withoutDraft() {
        return new Asset(
                details,
                labels,
                versions.stream().filter(one -> one.status() != Status.DRAFT).toList());
    }

    /** Removes a version that is not online, together with its labels. */
    public Asset without(String number) {
        Version version =
                find(number)
                        .orElseThrow(() -> FaultException.notFound(new Phrase("version"), number));
        if (version.status() == Status.ONLINE) {
            throw FaultException.failedPrecondition(
                    Fault.Topic.VERSION, number, new Phrase("it is online; take it offline first"));
        }
        Map<String, String> others = new HashMap<>(labels);
        others.values().removeIf(number::equals);
        return new Asset(
                details, others, versions.stream().filter(one -> !one.equals(version)).toList());
    }

    /** Puts the draft online as the latest version. */
    public Asset submit(Optional<String> number) {
        Version draft =
                number.or(this::draft)
                        .flatMap(this::find)
                        .filter(one -> one.status() == Status.DRAFT)
                        .orElseThrow(
                                () ->
                                        FaultException.invalid(
                                                "version",
                                                number.orElse(""),
                                                new Phrase("the number of a draft")));
        return with(draft.with(Status.ONLINE, draft.files())).withLabel(LATEST, draft.version());
    }

    /**
     * Takes a submitted version online or offline. If the latest version is not online afterwards,
     * the highest online version becomes the latest, because clients take a 404 for a deletion.
     */
    public Asset withStatus(String number, Status status) {
        Version version =
                find(number)
                        .orElseThrow(() -> FaultException.notFound(new Phrase("version"), number));
        if (version.status() == Status.DRAFT) {
            throw FaultException.invalid(
                    "version",
                    number,
                    new Phrase("a version that is not a draft; submit the draft first"));
        }
        Asset changed = with(version.with(status, version.files()));
        List<String> online = changed.numbers(Status.ONLINE);
        if (latest().filter(online::contains).isPresent()) {
            return changed;
        }
        return online.isEmpty()
                ? changed.withoutLabel(LATEST)
                : changed.withLabel(LATEST, online.getLast());
    }

    /** Moves a label to an online version. */
    public Asset withLabel(String label, String number) {
        Optional<Phrase> expected = AllowedCharacters.LETTERS.expected(label, LABEL_MAX);
        if (expected.isPresent()) {
            throw FaultException.invalid("label", label, expected.get());
        }
        if (!numbers(Status.ONLINE).contains(number) && !number.equals(labels.get(label))) {
            throw FaultException.invalid("version", number, new Phrase("an online version"));
        }
        Map<String, String> moved = new HashMap<>(labels);
        moved.put(label, number);
        return new Asset(details, moved, versions);
    }

    /** Removes a label. The label {@code latest} must stay while a version is online. */
    public Asset withoutLabel(String label) {
        if (label.equals(LATEST) && !numbers(Status.ONLINE).isEmpty()) {
            throw FaultException.invalid(
                    "label", label, new Phrase("another label, because clients need this label"));
        }
        Map<String, String> others = new HashMap<>(labels);
        others.remove(label);
        return new Asset(details, others, versions);
    }

    /** Replaces all labels. The label {@code latest} stays if {@code all} does not have it. */
    public Asset withLabels(Map<String, String> all) {
        Asset changed = this;
        for (String label : labels.keySet()) {
            if (!label.equals(LATEST) && !all.containsKey(label)) {
                changed = changed.withoutLabel(label);
            }
        }
        for (Map.Entry<String, String> label : all.entrySet()) {
            changed = changed.withLabel(label.getKey(), label.getValue());
        }
        return changed;
    }
}
