package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.api.review.RollbackPlan;
import dev.pharos.server.service.config.PastState;
import dev.pharos.testkit.model.Model.Change;
import dev.pharos.testkit.model.Model.ConfigName;
import dev.pharos.testkit.model.Model.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Records the state at some times, and later rolls a namespace back to one of these times. */
final class RollbackSteps {

    private static final String PLAN = ReviewSteps.OPS + "/config/rollback";

    private final Api api;
    private final Store store;
    private final Choices choose;
    private final List<Mark> marks = new ArrayList<>();

    /** The configurations that were ever changed without a history entry. */
    private final Set<ConfigName> unrecorded = new HashSet<>();

    private Model observed = new Model();

    /** The times that the store may not know, because it has lost data later or was empty. */
    private final Set<Instant> mayBeLost = new HashSet<>();

    /**
     * The versions at a time.
     *
     * @param unrecorded the configurations that were later changed without a history entry
     */
    private record Mark(Instant time, Model model, Set<ConfigName> unrecorded) {}

    RollbackSteps(Api api, Store store, Choices choose) {
        this.api = api;
        this.store = store;
        this.choose = choose;
    }

    /** Returns a time after all changes so far, and before all later changes. */
    static Instant nextTime(Store store) {
        long unit = store == Store.DATA_FOLDER ? 1 : 1_000;
        long millis = (System.currentTimeMillis() / unit + 1) * unit;
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> System.currentTimeMillis() >= millis);
        return Instant.ofEpochMilli(millis);
    }

    String markOrRollBack(Model model) {
        return marks.isEmpty() ? mark(model) : rollBack(model);
    }

    String mark(Model model) {
        marks.add(new Mark(nextTime(store), model.copy(), new HashSet<>()));
        if (model.history.isEmpty()) {
            mayBeLost.add(marks.getLast().time());
        }
        return "mark " + marks.getLast().time();
    }

    /** Notes the changes of the last step that the history does not have. */
    void observe(Model model) {
        for (ConfigName key : keys()) {
            if (!model.formal(key).equals(observed.formal(key))
                    && entries(model, key) == entries(observed, key)) {
                unrecorded.add(key);
                marks.forEach(mark -> mark.unrecorded().add(key));
            }
        }
        observed = model.copy();
    }

    /** Drops the marks, because the history was replaced by an older history. */
    void forget() {
        marks.clear();
    }

    /** Notes that the data folder was replaced, while the database has kept the history. */
    void doubt() {
        marks.forEach(mark -> mayBeLost.add(mark.time()));
    }

    private static long entries(Model model, ConfigName key) {
        return model.history.stream()
                .filter(one -> one.key().equals(key) && one.gray().isEmpty())
                .count();
    }

    private static List<ConfigName> keys() {
        return Stream.concat(Choices.KEYS.stream(), Stream.of(Choices.SECRET)).toList();
    }

    private static boolean keepsNewGray(Mark mark, Model model, ConfigName key) {
        boolean isRemoved = mark.model().formal(key).isEmpty() && model.formal(key).isPresent();
        Map<String, Version> former = mark.model().grays(key);
        return !isRemoved
                && model.grays(key).entrySet().stream()
                        .anyMatch(gray -> !gray.getValue().isSameAs(former.get(gray.getKey())));
    }

    /** Compares the plan with the record of a random time, and publishes the plan. */
    String rollBack(Model model) {
        Mark mark = choose.of(marks);
        String namespace = choose.of(Model.NAMESPACES);
        List<ConfigName> keys =
                keys().stream()
                        .filter(
                                key ->
                                        key.namespace().equals(namespace)
                                                && !mark.unrecorded().contains(key))
                        .filter(key -> entries(model, key) > 0)
                        .toList();
        if (keys.isEmpty()) {
            return "nothing to roll back";
        }
        RollbackPlan plan =
                plan(api, namespace, mark.time(), keys.stream().map(ConfigName::dataId).toList());
        List<ConfigName> unknown =
                plan.unknown().stream()
                        .filter(one -> one.cause() != PastState.Cause.GRAY)
                        .filter(
                                one ->
                                        store.hasWholeHistory()
                                                || one.cause() != PastState.Cause.OLD_TABLES)
                        .map(one -> new ConfigName(namespace, one.name().dataId()))
                        .toList();
        if (!mayBeLost.contains(mark.time())
                || plan.unknown().stream()
                        .noneMatch(one -> one.cause() == PastState.Cause.DATA_LOSS)) {
            assertThat(unknown).as("unknown in %s", plan).isSubsetOf(unrecorded);
        }
        List<Change> changes =
                keys.stream()
                        .filter(key -> !unknown.contains(key))
                        .map(
                                key ->
                                        new Change(
                                                key,
                                                model.formal(key),
                                                restored(mark, key, model.formal(key))))
                        .filter(
                                one ->
                                        !one.before()
                                                .map(version -> version.by(""))
                                                .equals(one.after().map(version -> version.by(""))))
                        .toList();
        assertThat(plan.changes())
                .map(one -> one.change().name().dataId())
                .as("plan for %s", mark)
                .containsExactlyElementsOf(
                        changes.stream().map(one -> one.key().dataId()).toList());
        assertThat(plan.unknown())
                .map(one -> new ConfigName(namespace, one.name().dataId()))
                .as("gray releases in the plan for %s", mark)
                .containsAll(keys.stream().filter(key -> keepsNewGray(mark, model, key)).toList());
        if (!changes.isEmpty()) {
            publish(api, plan);
            model.requests.add(new Model.ChangeRequest(1, 0, changes));
            new ReviewSteps(api, model, choose).apply(model.requests.size());
        }
        return "roll back to " + mark.time() + ": " + changes;
    }

    /** Old tables have only the content and the app of a former version. */
    private Optional<Version> restored(Mark mark, ConfigName key, Optional<Version> now) {
        Optional<Version> former = mark.model().formal(key);
        Version kept =
                now.orElse(
                        new Version(
                                "",
                                key.dataId().endsWith(".yml") ? "yaml" : "text",
                                "",
                                "",
                                "",
                                "",
                                ""));
        return store.hasWholeHistory()
                ? former
                : former.map(
                        one ->
                                new Version(
                                        one.content(),
                                        kept.type(),
                                        one.app(),
                                        kept.tags(),
                                        kept.desc(),
                                        "",
                                        ""));
    }

    static RollbackPlan plan(Api api, String namespace, Instant time, List<String> dataIds) {
        byte[] answer =
                api.get(PLAN)
                        .with("namespaceId", namespace)
                        .with("to", time.toString())
                        .with("dataIds", String.join(",", dataIds))
                        .send()
                        .bytes();
        return Json.parseWhole(answer).object("data").orElseThrow().as(RollbackPlan.class);
    }

    static void publish(Api api, RollbackPlan plan) {
        List<Edit> edits = plan.changes().stream().map(RollbackPlan.Step::edit).toList();
        byte[] body = JsonWriter.object(json -> json.message("changes", edits));
        api.request("POST", ReviewSteps.OPS + "/request")
                .with("namespaceId", plan.namespaceId().id())
                .with("publish", "true")
                .body("application/json", body)
                .send()
                .expect(true);
    }
}
