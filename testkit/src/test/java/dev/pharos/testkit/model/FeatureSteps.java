package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.Caller;
import dev.pharos.testkit.model.Model.ConfigName;
import dev.pharos.testkit.model.Model.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Random steps in which two features meet, each made in the model too. A step returns what it has
 * done.
 */
record FeatureSteps(Api api, Model model, Choices choose) {
    static final String PROMPT = "问候 {{name}}\n\"now\"";

    private static final String CONFIG = "/v3/admin/cs/config";
    private static final String AGENTS = "/v3/admin/ai/a2a";
    private static final String PROD = ReviewSteps.PROD;

    /**
     * Starts the encryption. One secret then stays for the whole run, and shows a node with a new
     * log that the encryption is on.
     */
    void startEncryption() {
        String path = ReviewSteps.OPS + "/encryption";
        api.request("PUT", path).send().expect(true);
        await().pollInSameThread()
                .until(() -> api.get(path).send().text(), seen -> seen.contains("DONE"));
        ConfigName kept = new ConfigName("secrets", "cipher-kept");
        api.request("POST", CONFIG).of(kept).with("content", "kept").send().expect(true);
        model.publish(kept, new Version("kept", "text", "", "", "", "", Caller.SERVER));
    }

    /**
     * Sets the description and the tags of one configuration at the same time. Both changes must
     * count.
     */
    String changeTwoFields() {
        ConfigName key = choose.key();
        if (model.formal(key).isEmpty()) {
            api.request("PUT", CONFIG + "/metadata").of(key).with("desc", "d").send().expect(false);
            return "describe the absent " + key;
        }
        String value = "v" + model.history.size();
        String seen = digest(key);
        Stream.of("desc", "configTags")
                .map(
                        field ->
                                CompletableFuture.runAsync(
                                        () ->
                                                api.request("PUT", CONFIG + "/metadata")
                                                        .of(key)
                                                        .with(field, value)
                                                        .send()
                                                        .expect(true),
                                        Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        Version old = model.formal(key).orElseThrow();
        boolean isDescFirst = lastReplaced(key).contains("\"c_desc\":\"" + value + "\"");
        model.replace(
                key,
                new Version(
                        old.content(),
                        old.type(),
                        old.app(),
                        isDescFirst ? old.tags() : value,
                        isDescFirst ? value : old.desc(),
                        "",
                        Caller.SERVER));
        model.replace(
                key,
                new Version(old.content(), old.type(), old.app(), value, value, "", Caller.SERVER));
        if (!old.desc().equals(value)) {
            publishIfUnchanged(key, seen).expect(false);
        }
        publishIfUnchanged(key, digest(key)).expect(true);
        model.publish(key, new Version("a: 1", "yaml", "", "", "", "", Caller.SERVER));
        for (String content : List.of("a: 2", "a: 3")) {
            api.request("POST", CONFIG)
                    .of(key)
                    .with("content", content)
                    .with("tag", "t1")
                    .with("expectedDigest", digest(key))
                    .send()
                    .expect(true);
            model.publishGray(
                    key, "tag_t1", new Version(content, "", "", "", "", "t1", Caller.SERVER));
        }
        return "set description and tags of " + key + " at the same time";
    }

    private String digest(ConfigName key) {
        return api.get("/v3/admin/ops/config").of(key).send().data().text("digest").orElseThrow();
    }

    private Api.Answer publishIfUnchanged(ConfigName key, String digest) {
        return api.request("POST", CONFIG)
                .of(key)
                .with("content", "a: 1")
                .with("type", "yaml")
                .with("expectedDigest", digest)
                .send();
    }

    /** Returns the metadata of the version that was replaced last. */
    private String lastReplaced(ConfigName key) {
        String row =
                api.get("/v3/admin/cs/history/list")
                        .of(key)
                        .wholeList()
                        .send()
                        .items()
                        .getFirst()
                        .text("id")
                        .orElseThrow();
        return api.get("/v3/admin/cs/history")
                .of(key)
                .with("nid", row)
                .send()
                .data()
                .text("extInfo")
                .orElse("");
    }

    /**
     * Removes a configuration through the API of Nacos. A gray release that stays must become a
     * finding.
     */
    String removeBesideGray(HurriedNode node) {
        Optional<ConfigName> found =
                Stream.concat(Choices.KEYS.stream(), Stream.of(Choices.SECRET))
                        .filter(key -> model.formal(key).isPresent() && !model.grays(key).isEmpty())
                        .findFirst();
        if (found.isEmpty()) {
            return new ApiSteps(api, model, choose).publishGray();
        }
        api.request("DELETE", CONFIG).of(found.get()).send().expect(true);
        model.remove(found.get(), Caller.SERVER);
        await().pollInSameThread()
                .untilAsserted(
                        () -> {
                            node.hurry(3);
                            assertThat(api.health()).contains("gray-left-over");
                        });
        return "remove " + found.get() + " and keep its gray release";
    }

    /**
     * Creates or removes an agent with its skill and its prompt, and registers an endpoint. A
     * protected namespace refuses all of that.
     */
    String changeAgent() {
        boolean isAllowed = !model.protectedNamespaces.contains(PROD);
        String name = choose.of("one", "two");
        boolean exists = model.agents.contains(name);
        String card =
                "{\"name\":\""
                        + name
                        + "\",\"version\":\"1\",\"url\":\"http://127.0.0.1\","
                        + "\"preferredTransport\":\"JSONRPC\","
                        + "\"protocolVersion\":\"0.3.0\"}";
        api.request(exists ? "DELETE" : "POST", AGENTS)
                .with("namespaceId", PROD)
                .with(exists ? "agentName" : "agentCard", exists ? name : card)
                .send()
                .expect(isAllowed);
        changeSkill(name, exists, isAllowed);
        api.request(exists ? "DELETE" : "POST", "/v3/admin/ai/prompt")
                .with("namespaceId", PROD)
                .with("promptKey", name)
                .with("version", exists ? "" : "1.0.0")
                .with("template", exists ? "" : PROMPT)
                .send()
                .expect(isAllowed);
        api.request("POST", "/v3/admin/ns/instance")
                .with("namespaceId", PROD)
                .with("groupName", choose.of("agent-endpoints", "mcp-endpoints"))
                .with("serviceName", name + "::1")
                .with("ip", "127.0.0.1")
                .with("port", "80")
                .send()
                .expect(isAllowed);
        if (isAllowed && !model.agents.remove(name)) {
            model.agents.add(name);
        }
        return (exists ? "remove" : "create") + " agent " + name + (isAllowed ? "" : ", refused");
    }

    private void changeSkill(String name, boolean exists, boolean isAllowed) {
        String skills = "/v3/admin/ai/skills";
        if (!exists) {
            api.request("POST", skills + "/upload")
                    .with("namespaceId", PROD)
                    .upload(Zips.of(filesOfSkill(name)))
                    .send()
                    .expect(isAllowed);
        }
        api.request(exists ? "DELETE" : "POST", exists ? skills : skills + "/submit")
                .with("namespaceId", PROD)
                .with("skillName", name)
                .send()
                .expect(isAllowed);
    }

    /** Returns files that no database could store as they are, or that do not parse. */
    static Map<String, String> filesOfSkill(String name) {
        String main = "---\nname: " + name + "\ndescription: 描述\n---\n";
        return Map.of(
                name + "/SKILL.md",
                main,
                name + "/a/empty.py",
                "",
                name + "/zero.txt",
                "a\0b",
                name + "/broken.json",
                "{ ");
    }

    /**
     * Tries to publish a content that does not parse, and then turns the syntax check on or off.
     */
    String toggleSyntaxCheck() {
        ConfigName key = new ConfigName(PROD, "broken.json");
        String broken = "{" + model.history.size();
        boolean wasOn = model.checkedNamespaces.remove(PROD);
        boolean isProtected = model.protectedNamespaces.contains(PROD);
        api.request("POST", CONFIG)
                .of(key)
                .with("content", broken)
                .send()
                .expect(!wasOn && !isProtected);
        if (!wasOn && !isProtected) {
            model.publish(key, new Version(broken, "text", "", "", "", "", Caller.SERVER));
        }
        boolean isKnown = wasOn || model.isKnown(PROD);
        if (isKnown) {
            api.request(wasOn ? "DELETE" : "PUT", ReviewSteps.OPS + "/namespace/syntax-check")
                    .with("namespaceId", PROD)
                    .send()
                    .expect(true);
        }
        if (isKnown && !wasOn) {
            model.checkedNamespaces.add(PROD);
        }
        model.lostSafeguards.remove(Model.CHECK_LOST);
        return "toggle the syntax check";
    }
}
