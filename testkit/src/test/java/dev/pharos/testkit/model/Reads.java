package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import dev.pharos.testkit.golden.json.JsonValue.Members;
import dev.pharos.testkit.model.Model.ConfigName;
import dev.pharos.testkit.model.Model.HistoryEntry;
import dev.pharos.testkit.model.Model.Membership;
import dev.pharos.testkit.model.Model.Right;
import dev.pharos.testkit.model.Model.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares all that a node answers with the model. */
record Reads(Api api, Store store, Model model) {
    private static final String CONFIG = "/v3/admin/cs/config";
    private static final String HISTORY = "/v3/admin/cs/history";
    private static final Map<String, String> VERBS =
            Map.of("I", "create", "U", "change", "D", "remove");

    void compare() {
        Set<ConfigName> keys = new LinkedHashSet<>(Choices.KEYS);
        keys.addAll(model.formal.keySet());
        model.history.forEach(entry -> keys.add(entry.key()));
        for (ConfigName key : keys) {
            formal(key);
            grays(key);
            history(key);
        }
        for (String namespace : Model.NAMESPACES) {
            search(namespace, "", "", _ -> true);
            search(namespace, "configTags", "blue", one -> one.tags().contains("blue"));
            search(namespace, "appName", "shop", one -> one.app().equals("shop"));
            search(namespace, "type", "yaml", one -> one.type().equals("yaml"));
            export(namespace);
        }
        namespaces();
        audit();
        accounts();
        reviews();
        agents();
    }

    /** Compares only the main versions of the configurations that the steps choose. */
    void mainVersions() {
        Choices.KEYS.forEach(this::formal);
        formal(Choices.SECRET);
    }

    /** Returns some members of an object, with an empty text for those that it lacks. */
    private static List<String> texts(Members json, String... names) {
        return Stream.of(names).map(name -> text(json, name)).toList();
    }

    private static String text(Members json, String name) {
        return json.text(name).orElse("");
    }

    /** Checks that a time is in the right zone: all others are at least an hour away. */
    private static void isRecent(Members json, String name) {
        assertThat(json.number(name).orElseThrow().longValue())
                .as("%s of %s", name, json)
                .isCloseTo(System.currentTimeMillis(), within(Duration.ofMinutes(30).toMillis()));
    }

    private Api.Answer asClient(ConfigName key, String tag) {
        return api.get("/v1/cs/configs")
                .with("tenant", key.namespace())
                .with("group", Model.GROUP)
                .with("dataId", key.dataId())
                .with("tag", tag)
                .send();
    }

    private void formal(ConfigName key) {
        Api.Answer content = asClient(key, "");
        Api.Answer detail = api.get(CONFIG).of(key).send();
        Version version = model.formal.get(key);
        if (version == null) {
            assertThat(List.of(content.status(), detail.status()))
                    .as("absent %s", key)
                    .containsOnly(404);
            return;
        }
        isRecent(detail.data(), "createTime");
        isRecent(detail.data(), "modifyTime");
        assertThat(content.text()).as("content of %s", key).isEqualTo(version.content());
        assertThat(
                        texts(
                                detail.data(),
                                "content",
                                "md5",
                                "type",
                                "appName",
                                "configTags",
                                "desc",
                                "createUser"))
                .as("details of %s", key)
                .containsExactly(
                        version.content(),
                        Model.md5(version.content()),
                        version.type(),
                        version.app(),
                        version.tags(),
                        version.desc(),
                        version.user());
    }

    private void grays(ConfigName key) {
        List<List<String>> expected = new ArrayList<>();
        model.grays(key)
                .forEach(
                        (name, one) -> {
                            expected.add(
                                    List.of(
                                            name,
                                            one.rule(),
                                            one.content(),
                                            Model.md5(one.content()),
                                            one.user()));
                            if (!name.equals("beta")) {
                                assertThat(asClient(key, one.rule()).text())
                                        .as("%s of %s", name, key)
                                        .isEqualTo(one.content());
                            }
                        });
        assertThat(api.get("/v3/console/ops/config/gray").of(key).send().items())
                .map(json -> texts(json, "name", "rule", "content", "md5", "modifyUser"))
                .as("gray releases of %s", key)
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    /** Returns the entries that the store has room for, newest first. */
    private Stream<HistoryEntry> entries() {
        return model.history.reversed().stream()
                .filter(entry -> entry.gray().isEmpty() || store.hasWholeHistory());
    }

    /** Compares the order within each release: a restore changes several in any order. */
    private void history(ConfigName key) {
        List<Members> entries =
                api.get(HISTORY + "/list").of(key).wholeList().send().items().stream()
                        .map(
                                row ->
                                        api.get(HISTORY)
                                                .of(key)
                                                .with("nid", text(row, "id"))
                                                .send()
                                                .data())
                        .sorted(Comparator.comparing(json -> text(json, "grayName")))
                        .toList();
        assertThat(entries)
                .map(this::entry)
                .as("history of %s", key)
                .containsExactlyElementsOf(
                        entries()
                                .filter(entry -> entry.key().equals(key))
                                .sorted(Comparator.comparing(HistoryEntry::gray))
                                .map(this::entry)
                                .toList());
        entries.forEach(entry -> isRecent(entry, "modifyTime"));
        if (store.hasWholeHistory()) {
            for (Members entry : entries) {
                // Its number, times and all else stay as they were seen first.
                assertThat(entry)
                        .as("entry of %s", key)
                        .isEqualTo(
                                model.seenEntries.computeIfAbsent(text(entry, "id"), _ -> entry));
            }
        }
    }

    private List<String> entry(HistoryEntry entry) {
        Version version = entry.version();
        List<String> all =
                new ArrayList<>(
                        List.of(
                                entry.operation(),
                                version.content(),
                                Model.md5(version.content()),
                                version.app(),
                                entry.user(),
                                entry.gray(),
                                version.rule()));
        if (entry.gray().isEmpty() && store.hasWholeHistory()) {
            all.addAll(List.of(version.user(), version.type(), version.tags(), version.desc()));
        }
        return all;
    }

    private List<String> entry(Members json) {
        Members more = JsonReader.members(text(json, "extInfo"));
        List<String> all = new ArrayList<>(List.of(text(json, "opType").strip()));
        all.addAll(texts(json, "content", "md5", "appName", "srcUser", "grayName"));
        all.add(
                more.text("gray_rule")
                        .map(rule -> text(JsonReader.members(rule), "expr"))
                        .orElse(""));
        if (text(json, "grayName").isEmpty() && store.hasWholeHistory()) {
            all.addAll(texts(more, "src_user", "type", "config_tags", "c_desc"));
        }
        return all;
    }

    private Stream<Map.Entry<ConfigName, Version>> formalIn(String namespace) {
        return model.formal.entrySet().stream()
                .filter(one -> one.getKey().namespace().equals(namespace));
    }

    private void search(String namespace, String name, String value, Predicate<Version> matches) {
        assertThat(
                        api.get(CONFIG + "/list")
                                .with("namespaceId", namespace)
                                .with(name, value)
                                .wholeList()
                                .send()
                                .items())
                .map(json -> texts(json, "dataId", "md5"))
                .as("search in %s for %s=%s", namespace, name, value)
                .containsExactlyInAnyOrderElementsOf(
                        formalIn(namespace)
                                .filter(one -> matches.test(one.getValue()))
                                .map(
                                        one ->
                                                List.of(
                                                        one.getKey().dataId(),
                                                        Model.md5(one.getValue().content())))
                                .toList());
    }

    private void export(String namespace) {
        Map<String, String> expected = new TreeMap<>();
        formalIn(namespace)
                .forEach(
                        one ->
                                expected.put(
                                        "G/" + one.getKey().dataId(), one.getValue().content()));
        Map<String, String> files =
                Zips.files(
                        api.get(CONFIG + "/export").with("namespaceId", namespace).send().bytes());
        files.keySet().removeIf(name -> !name.contains("/"));
        assertThat(files).as("export of %s", namespace).isEqualTo(expected);
    }

    private void namespaces() {
        assertThat(api.get("/v3/admin/core/namespace/list").send().items())
                .filteredOn(json -> !text(json, "namespaceShowName").equals(Model.PUBLIC))
                .map(json -> texts(json, "namespace", "namespaceShowName", "namespaceDesc"))
                .as("namespaces")
                .containsExactlyElementsOf(
                        model.namespaces.entrySet().stream()
                                .filter(one -> model.isListed(one.getKey()))
                                .map(
                                        one ->
                                                List.of(
                                                        one.getKey(),
                                                        one.getValue().name(),
                                                        one.getValue().desc()))
                                .toList());
    }

    private void audit() {
        Comparator<String> byRelease =
                Comparator.comparing(line -> line.substring(line.indexOf(" config=")));
        assertThat(
                        api.get("/v3/auth/audit").wholeList().send().items().stream()
                                .map(json -> text(json, "user") + ": " + text(json, "change"))
                                .filter(
                                        line ->
                                                line.contains(" config=")
                                                        && line.contains("/" + Model.GROUP + "/"))
                                .sorted(byRelease))
                .as("audit")
                .containsExactlyElementsOf(
                        entries().map(Reads::auditLine).sorted(byRelease).toList());
    }

    private static String auditLine(HistoryEntry entry) {
        ConfigKey key =
                new ConfigKey(
                        Namespace.of(entry.key().namespace()), Model.GROUP, entry.key().dataId());
        return entry.user()
                + ": "
                + VERBS.get(entry.operation())
                + " config="
                + key
                + (entry.gray().isEmpty() ? "" : " gray=" + entry.gray());
    }

    private void reviews() {
        assertThat(api.get(ReviewSteps.OPS + "/namespace/protection").send().items())
                .map(json -> text(json, "namespaceId"))
                .as("protected namespaces")
                .containsExactlyElementsOf(model.protectedNamespaces);
        assertThat(api.get(ReviewSteps.OPS + "/request/list").wholeList().send().items())
                .map(json -> text(json, "status"))
                .as("requests")
                .containsExactlyElementsOf(
                        model.requests.reversed().stream()
                                .map(Model.ChangeRequest::status)
                                .toList());
        if (!model.requests.isEmpty()) {
            String id = String.valueOf(model.requests.size());
            Members last = api.get(ReviewSteps.OPS + "/request").with("id", id).send().data();
            assertThat(last.elements("changes"))
                    .map(json -> List.of(version(json, "before"), version(json, "after")))
                    .as("changes of request %s", id)
                    .containsExactlyElementsOf(
                            model.requests.getLast().changes().stream()
                                    .map(one -> List.of(parts(one.before()), parts(one.after())))
                                    .toList());
        }
    }

    private void agents() {
        assertThat(
                        api.get("/v3/admin/ai/a2a/list")
                                .with("namespaceId", ReviewSteps.PROD)
                                .wholeList()
                                .send()
                                .items())
                .map(json -> text(json, "name"))
                .as("agents")
                .containsExactlyInAnyOrderElementsOf(model.agents);
        for (String name : List.of("one", "two")) {
            var skill =
                    api.get("/v3/client/ai/skills")
                            .with("namespaceId", ReviewSteps.PROD)
                            .with("name", name)
                            .send();
            var prompt =
                    api.get("/v3/client/ai/prompt")
                            .with("namespaceId", ReviewSteps.PROD)
                            .with("promptKey", name)
                            .send();
            skill.expect(model.agents.contains(name));
            prompt.expect(model.agents.contains(name));
            if (model.agents.contains(name)) {
                assertThat(prompt.data().text("template")).contains(FeatureSteps.PROMPT);
                assertThat(Zips.files(skill.bytes())).isEqualTo(FeatureSteps.filesOfSkill(name));
            }
        }
    }

    /** Compares the findings about lost safeguards, which follow a change after a few seconds. */
    void lostSafeguards() {
        String health = api.health();
        assertThat(Stream.of(Model.PROTECTION_LOST, Model.CHECK_LOST).filter(health::contains))
                .as("findings in %s", health)
                .containsExactlyInAnyOrderElementsOf(model.lostSafeguards);
    }

    private static List<String> version(JsonValue change, String side) {
        return ((Members) change)
                .find(side)
                .map(Members.class::cast)
                .map(json -> texts(json, "content", "type", "appName", "configTags", "desc"))
                .orElse(List.of());
    }

    private static List<String> parts(Optional<Version> version) {
        return version.map(
                        one ->
                                List.of(
                                        one.content(),
                                        one.type(),
                                        one.app(),
                                        one.tags(),
                                        one.desc()))
                .orElse(List.of());
    }

    private void accounts() {
        assertThat(api.get("/v3/auth/user/list").wholeList().send().items())
                .map(json -> text(json, "username"))
                .as("users")
                .containsExactlyInAnyOrderElementsOf(model.users.keySet());
        assertThat(api.get("/v3/auth/role/list").wholeList().send().items())
                .map(json -> new Membership(text(json, "role"), text(json, "username")))
                .as("roles")
                .containsExactlyInAnyOrderElementsOf(model.roles);
        assertThat(api.get("/v3/auth/permission/list").wholeList().send().items())
                .map(
                        json ->
                                new Right(
                                        text(json, "role"),
                                        text(json, "resource"),
                                        text(json, "action")))
                .as("permissions")
                .containsExactlyInAnyOrderElementsOf(model.rights);
        model.users.forEach(api::login);
    }

    private static String timesFarFrom(String now, String table) {
        return """
        SELECT data_id, gmt_modified FROM %1$s WHERE gmt_modified
        NOT BETWEEN %2$s - INTERVAL '30' MINUTE AND %2$s + INTERVAL '30' MINUTE
        """
                .formatted(table, now);
    }

    /** Compares the tables, as a Nacos reads them. */
    void compare(Database database) {
        List<List<String>> rows = new ArrayList<>();
        Map<ConfigName, Version> plain = new HashMap<>(model.formal);
        plain.keySet().removeIf(key -> key.dataId().startsWith("cipher-"));
        plain.forEach(
                (key, one) ->
                        SqlSteps.tenants(store, key)
                                .forEach(
                                        tenant ->
                                                rows.add(
                                                        List.of(
                                                                tenant,
                                                                key.dataId(),
                                                                one.content(),
                                                                Model.md5(one.content()),
                                                                one.type(),
                                                                one.app(),
                                                                one.desc(),
                                                                one.tags()))));
        String tags =
                database.kind()
                        .choose(
                                "GROUP_CONCAT(tag_name ORDER BY nid)",
                                "string_agg(tag_name, ',' ORDER BY nid)");
        assertThat(
                        database.rows(
                                "SELECT tenant_id, data_id, content, md5, type, app_name, c_desc,"
                                        + " (SELECT %s FROM".formatted(tags)
                                        + " config_tags_relation t WHERE t.id = c.id) FROM"
                                        + " config_info c WHERE group_id = 'G' AND data_id NOT"
                                        + " LIKE 'cipher-%'"))
                .as("table config_info")
                .containsExactlyInAnyOrderElementsOf(rows);
        assertThat(
                        database.rows(
                                timesFarFrom(store.now(), "config_info")
                                        + " UNION "
                                        + timesFarFrom(store.historyNow(), "his_config_info")))
                .as("times in the wrong zone")
                .isEmpty();
        assertThat(
                        database.rows(
                                "SELECT data_id FROM config_info WHERE data_id LIKE 'cipher-%' AND"
                                        + " content NOT LIKE 'pharos-aes-gcm:%'"))
                .as("secrets in clear")
                .isEmpty();
        assertThat(database.rows("SELECT username FROM users"))
                .map(List::getFirst)
                .as("table users")
                .containsExactlyInAnyOrderElementsOf(model.users.keySet());
        assertThat(database.rows("SELECT role, username FROM roles"))
                .map(row -> new Membership(row.get(0), row.get(1)))
                .as("table roles")
                .containsExactlyInAnyOrderElementsOf(model.roles);
        if (store.tables().orElseThrow().hasPermissions()) {
            assertThat(database.rows("SELECT role, resource, action FROM permissions"))
                    .as("table permissions")
                    .containsExactlyInAnyOrderElementsOf(
                            model.rights.stream()
                                    .map(
                                            one ->
                                                    List.of(
                                                            one.role(),
                                                            one.resource()
                                                                    .replaceFirst("^public:", ":"),
                                                            one.action()))
                                    .toList());
        }
    }
}
