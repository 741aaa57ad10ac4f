package dev.pharos.server.service.effect;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.config.listen.ListenLog;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.client.ListenPeriod;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.text.ShellWords;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the publications whose receivers have mostly disappeared. It only reports them, because
 * Pharos cannot know why an application has stopped.
 *
 * <p>A node asks the other nodes only if it has lost most of its own receivers of a content. If the
 * cluster has lost most receivers, at least one node has lost most of its own.
 */
public final class LostReceiversCheck {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The time in which a client may reconnect or be replaced before it counts. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** How long a finding lasts. Returning clients must be recorded during all of this time. */
    private static final Duration REPORTED = ListenLog.FOLLOWED.minus(ListenLog.RECEIVED_WITHIN);

    /** One client that stops is an everyday event. */
    private static final int LOST_MIN = 2;

    private static final int CONFIGS_MAX = 20;

    /** Always prints milliseconds, because a time without them is shown as a local time. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private static final Phrase PLACE = new Phrase("configurations");

    private record Harm(
            ConfigKey key, Optional<GrayRelease> gray, int receivers, List<ListenPeriod> lost) {}

    private final EffectService effects;
    private final ConfigStateMachine configs;
    private final Findings findings;
    private List<Harm> reported = List.of();

    public LostReceiversCheck(EffectService effects, Findings findings) {
        this.effects = effects;
        this.configs = effects.configs().editor().rules().stateMachine();
        this.findings = findings;
    }

    /** Runs the check until the returned timer is closed. */
    public RepeatingTimer start() {
        var timer = new RepeatingTimer();
        timer.start(effects.runtime(), INTERVAL, effects.runtime().tasks(), this::run);
        return timer;
    }

    private void run() {
        Map<ConfigKey, Integer> left =
                effects.configs().periods().leftWithin(Receivers.SOON.plus(GRACE), Receivers.SOON);
        Stream<ConfigKey> mostLeftFirst =
                left.keySet().stream()
                        .sorted(
                                Comparator.comparingInt(
                                                (ConfigKey key) -> -left.getOrDefault(key, 0))
                                        .thenComparing(Comparator.naturalOrder()));
        List<ConfigKey> keys =
                Stream.concat(reported.stream().map(Harm::key), mostLeftFirst)
                        .distinct()
                        .limit(CONFIGS_MAX)
                        .toList();
        if (keys.isEmpty()) {
            return;
        }
        EffectService.Survey survey = effects.survey(keys);
        // A silent node may have the missing clients, or the evidence. So it changes no verdict.
        List<Harm> harms =
                survey.silentNodes().isEmpty()
                        ? keys.stream().sorted().flatMap(key -> harms(key, survey.of(key))).toList()
                        : reported.stream().filter(this::isCurrent).toList();
        reported = harms;
        report(
                FindingKind.RECEIVERS_LOST,
                PLACE,
                harms.stream().filter(one -> one.gray().isEmpty()).toList());
        report(
                FindingKind.GRAY_RECEIVERS_LOST,
                new Phrase("gray releases"),
                harms.stream().filter(one -> one.gray().isPresent()).toList());
    }

    /** Returns whether the harmful content is still published, and the harm is still recent. */
    private boolean isCurrent(Harm harm) {
        Optional<ConfigView> view = configs.view(harm.key());
        ListenPeriod last = harm.lost().getLast();
        boolean isPublished =
                harm.gray().isEmpty()
                        ? mainMd5(view).equals(last.content().md5())
                        : view.stream()
                                .flatMap(one -> one.grays().stream())
                                .anyMatch(gray -> EffectService.isOf(gray, last.content()));
        return isPublished && effects.runtime().millis() - last.fromMillis() < REPORTED.toMillis();
    }

    private static String mainMd5(Optional<ConfigView> view) {
        return view.flatMap(ConfigView::formal)
                .map(one -> one.content().md5())
                .orElse(ConfigContent.NO_MD5);
    }

    /** Checks the contents that clients get now. A rollback therefore ends the finding. */
    private Stream<Harm> harms(ConfigKey key, Receivers all) {
        Optional<ConfigView> view = configs.view(key);
        String md5 = mainMd5(view);
        Optional<Harm> main =
                all.contents().stream()
                        .filter(one -> one.gray().isEmpty() && one.md5().equals(md5))
                        .max(Comparator.comparingLong(ListenPeriod.Content::publishedMillis))
                        .flatMap(content -> harm(key, Optional.empty(), all, content::equals));
        Stream<Harm> grays =
                view.stream()
                        .flatMap(one -> one.grays().stream())
                        .flatMap(
                                gray ->
                                        harm(
                                                key,
                                                Optional.of(gray),
                                                all,
                                                content -> EffectService.isOf(gray, content))
                                                .stream());
        return Stream.concat(main.stream(), grays);
    }

    private Optional<Harm> harm(
            ConfigKey key,
            Optional<GrayRelease> gray,
            Receivers all,
            Predicate<ListenPeriod.Content> contents) {
        long nowMillis = effects.runtime().millis();
        List<ListenPeriod> receivers =
                all.of(contents).stream()
                        .filter(one -> one.start() == ListenPeriod.Start.CHANGED)
                        .toList();
        List<ListenPeriod> lost =
                all.losses(receivers, Receivers.SOON, gray.isPresent()).stream()
                        .filter(one -> !one.isReplaced() && !one.isWithProxy())
                        .map(Receivers.Loss::period)
                        .filter(one -> nowMillis - one.untilMillis() >= GRACE.toMillis())
                        .filter(one -> nowMillis - one.fromMillis() < REPORTED.toMillis())
                        .toList();
        return lost.size() >= LOST_MIN && 2 * lost.size() > receivers.size()
                ? Optional.of(new Harm(key, gray, receivers.size(), lost))
                : Optional.empty();
    }

    private void report(FindingKind kind, Phrase place, List<Harm> harms) {
        if (harms.isEmpty()) {
            findings.withdraw(kind, place.english());
            return;
        }
        Harm first = harms.getFirst();
        ListenPeriod example = first.lost().getFirst();
        Finding counted =
                kind.at(place)
                        .with("lost", first.lost().size())
                        .with("all", first.receivers())
                        .with("seconds", example.length().toSeconds());
        List<ConfigKey> keys = harms.stream().map(Harm::key).distinct().toList();
        findings.report(
                counted.with("name", first.key())
                        .with("names", ConfigKey.briefPhrase(keys))
                        .with("address", example.client().ip())
                        .with("arguments", arguments(first))
                        .naming(
                                keys.stream().map(Resource::of).toList(),
                                counted.with("name", Findings.HIDDEN)
                                        .with("names", keys.size())
                                        .with("address", Findings.HIDDEN)
                                        .with(
                                                "arguments",
                                                first.gray().isPresent()
                                                        ? "DATA_ID"
                                                        : "--to TIME DATA_ID")));
    }

    private String arguments(Harm harm) {
        ConfigKey key = harm.key();
        String scope =
                "--namespace "
                        + ShellWords.quoted(key.namespace().id())
                        + " --group "
                        + ShellWords.quoted(key.group());
        String option =
                switch (harm.gray().map(GrayRelease::rule).orElse(null)) {
                    case null ->
                            " --to " + TIME.format(Instant.ofEpochMilli(changedMillis(harm) - 1));
                    case GrayRelease.TagRule(String tag) -> " --tag " + ShellWords.quoted(tag);
                    case GrayRelease.AddressRule _ -> "";
                };
        return scope + option + " " + ShellWords.quoted(key.dataId());
    }

    /**
     * Returns the time of the publication, or of its history row if a database has rounded that.
     */
    private long changedMillis(Harm harm) {
        long publishedMillis = harm.lost().getFirst().content().publishedMillis();
        return configs.history(harm.key()).stream()
                .filter(row -> row.gray().isEmpty())
                .mapToLong(row -> row.changed().atMillis())
                .filter(millis -> millis <= publishedMillis)
                .limit(1)
                .filter(millis -> publishedMillis - millis <= 1_000)
                .findFirst()
                .orElse(publishedMillis);
    }
}
