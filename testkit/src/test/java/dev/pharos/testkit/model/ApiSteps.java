package dev.pharos.testkit.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.spi.Caller;
import dev.pharos.testkit.model.Model.ConfigName;
import dev.pharos.testkit.model.Model.Membership;
import dev.pharos.testkit.model.Model.Right;
import dev.pharos.testkit.model.Model.Space;
import dev.pharos.testkit.model.Model.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Random changes through the API, each made in the model too. A step returns what it has done. */
record ApiSteps(Api api, Model model, Choices choose) {
    /** Author of what a caller with the identity header changes without naming a user. */
    private static final String CALLER = Caller.SERVER;

    private static final String CONFIG = "/v3/admin/cs/config";
    private static final String NAMESPACE = "/v3/admin/core/namespace";

    String publish() {
        ConfigName key = choose.key();
        Version version = choose.version();
        String expected = expectedMd5(model.formal(key));
        boolean isMet = isMet(expected, model.formal(key));
        api.request("POST", CONFIG)
                .of(key)
                .with("content", version.content())
                .with(
                        "type",
                        version.type().equals("text") ? choose.of("", "text") : version.type())
                .with("appName", version.app())
                .with("configTags", version.tags())
                .with("desc", version.desc())
                .with("srcUser", version.user())
                .header("casMd5", expected)
                .send()
                .expect(isMet);
        if (isMet) {
            model.publish(key, version);
        }
        return "publish " + key + " " + version + " if " + expected;
    }

    String publishGray() {
        ConfigName key = choose.key();
        String tag = choose.of("", "", "t1", "t2");
        String addresses = tag.isEmpty() ? choose.of("127.0.0.8", "127.0.0.8,127.0.0.9") : "";
        String name = tag.isEmpty() ? "beta" : "tag_" + tag;
        Version any = choose.version();
        Version version = new Version(any.content(), "", "", "", "", tag + addresses, any.user());
        Optional<Version> old = Optional.ofNullable(model.grays(key).get(name));
        String expected = expectedMd5(old);
        api.request("POST", CONFIG)
                .of(key)
                .with("content", version.content())
                .with("srcUser", version.user())
                .with("tag", tag)
                .header("betaIps", addresses)
                .header("casMd5", expected)
                .send()
                .expect(isMet(expected, old));
        if (isMet(expected, old)) {
            model.publishGray(key, name, version);
        }
        return "publish gray " + key + " " + version + " if " + expected;
    }

    /** Returns no condition, one that is met, or one that is not. */
    private String expectedMd5(Optional<Version> old) {
        return choose.of(
                "", "", "", Model.md5(old.map(Version::content).orElse("")), Model.md5("?"));
    }

    private static boolean isMet(String expected, Optional<Version> old) {
        return expected.isEmpty()
                || old.map(one -> Model.md5(one.content()).equals(expected)).orElse(true);
    }

    String remove() {
        ConfigName key = choose.key();
        if (model.formal(key).isPresent() && choose.oneIn(2)) {
            api.request("DELETE", CONFIG + "/batch").with("ids", id(key)).send().expect(true);
        } else {
            api.request("DELETE", CONFIG).of(key).send().expect(true);
        }
        model.remove(key, CALLER);
        return "remove " + key;
    }

    String removeGray() {
        ConfigName key = choose.key();
        String name =
                model.grays(key).isEmpty()
                        ? "tag_t1"
                        : choose.of(List.copyOf(model.grays(key).keySet()));
        Api.Request request =
                name.equals("beta")
                        ? api.request("DELETE", CONFIG + "/beta")
                        : api.request("DELETE", CONFIG)
                                .with("tag", name.substring("tag_".length()));
        request.of(key).send().expect(true);
        model.removeGray(key, name, CALLER);
        return "remove gray " + key + " " + name;
    }

    private String id(ConfigName key) {
        return api.get(CONFIG).of(key).send().data().text("id").orElseThrow();
    }

    /** Returns a key in a namespace that imports and clones accept. */
    private ConfigName target() {
        ConfigName key = choose.key();
        return model.isListed(key.namespace()) ? key : new ConfigName(Model.PUBLIC, key.dataId());
    }

    private boolean isStored(ConfigName key, String policy) {
        return policy.equals("OVERWRITE") || model.formal(key).isEmpty();
    }

    private String policy() {
        return choose.of("OVERWRITE", "OVERWRITE", "SKIP", "ABORT");
    }

    String copy() {
        ConfigName from = choose.key();
        ConfigName to = target();
        String policy = policy();
        Optional<Version> source = model.formal(from);
        if (source.isEmpty()) {
            return publish();
        }
        String body =
                "[{\"configId\":%s,\"targetGroupName\":\"G\",\"targetDataId\":\"%s\"}]"
                        .formatted(id(from), to.dataId());
        api.request("POST", CONFIG + "/clone")
                .with("namespaceId", to.namespace())
                .with("policy", policy)
                .with("srcUser", "cloner")
                .body("application/json", body.getBytes(UTF_8))
                .send()
                .expect(true);
        if (isStored(to, policy)) {
            store(to, source.get().by("cloner"));
        }
        return "clone " + from + " to " + to + " " + policy;
    }

    /** Stores a version as an import or a clone does, which keeps the description too. */
    private void store(ConfigName key, Version version) {
        String desc =
                version.desc().isEmpty()
                        ? model.formal(key).map(Version::desc).orElse("")
                        : version.desc();
        model.publish(
                key,
                new Version(
                        version.content(),
                        version.type(),
                        version.app(),
                        version.tags(),
                        desc,
                        "",
                        version.user()));
    }

    /** Imports a file, with or without metadata. */
    String importZip() {
        ConfigName key = target();
        Version any = choose.version();
        Map<String, String> files = new HashMap<>(Map.of("G/" + key.dataId(), any.content()));
        String keptType =
                model.formal(key)
                        .map(Version::type)
                        .orElse(key.dataId().endsWith(".yml") ? "yaml" : "text");
        Version version = new Version(any.content(), keptType, "", "", "", "", "importer");
        if (choose.oneIn(2)) {
            version =
                    new Version(
                            any.content(), any.type(), "zipped", "", "of a zip", "", "importer");
            files.put(
                    ".metadata.yml",
                    """
                    metadata:
                    - dataId: %s
                      group: G
                      type: %s
                      appName: zipped
                      desc: of a zip
                    """
                            .formatted(key.dataId(), any.type()));
        }
        String policy = policy();
        upload(key.namespace(), policy, Zips.of(files));
        if (isStored(key, policy)) {
            store(key, version);
        }
        return "import " + key + " " + version + " " + policy;
    }

    /** Imports a whole namespace, so that several changes are written together. */
    String exportAndImport() {
        String from = choose.key().namespace();
        String to = target().namespace();
        Map<ConfigName, Version> sources = new HashMap<>(model.formal);
        sources.keySet().removeIf(key -> !key.namespace().equals(from));
        if (sources.isEmpty()) {
            return publish();
        }
        upload(
                to,
                "OVERWRITE",
                api.get(CONFIG + "/export").with("namespaceId", from).send().bytes());
        sources.forEach((key, version) -> storeExported(new ConfigName(to, key.dataId()), version));
        return "export " + from + " and import it into " + to;
    }

    /** Stores a version as the import of an export does. */
    void storeExported(ConfigName key, Version version) {
        store(key, version.by("importer"));
    }

    /** Returns a backup, which has the accounts only for an administrator. */
    byte[] backup() {
        return api.request("POST", "/v1/pharos/backup").asUser(adminToken()).send().bytes();
    }

    /** Logs in as the administrator, and creates that first if there is none. */
    String adminToken() {
        if (!model.hasRole(Model.ADMIN.role())) {
            api.request("POST", "/v3/auth/user/admin")
                    .with("password", "first")
                    .send()
                    .expect(true);
            model.users.put(Model.ADMIN.user(), "first");
            model.roles.add(Model.ADMIN);
        }
        return api.login(Model.ADMIN.user(), model.users.getOrDefault(Model.ADMIN.user(), ""));
    }

    void upload(String namespace, String policy, byte[] zip) {
        api.request("POST", CONFIG + "/import")
                .with("namespaceId", namespace)
                .with("policy", policy)
                .with("srcUser", "importer")
                .upload(zip)
                .send()
                .expect(true);
    }

    String changeNamespace() {
        String id = "dev";
        Space old = model.namespaces.get(id);
        if (old != null && choose.oneIn(2)) {
            api.request("DELETE", NAMESPACE).with("namespaceId", id).send().expect(true);
            model.namespaces.remove(id);
            if (!model.isEmpty(id)) {
                model.namespaces.put(id, new Space(old.name(), old.desc(), true));
            }
            return "remove namespace";
        }
        Space space = new Space(choose.of("Dev", "开发"), choose.of("", "it's ours"), false);
        api.request(model.isListed(id) ? "PUT" : "POST", NAMESPACE)
                .with("namespaceId", id)
                .with("namespaceName", space.name())
                .with("namespaceDesc", space.desc())
                .send()
                .expect(true);
        model.namespaces.put(id, space);
        return "set namespace " + space;
    }

    /** Creates a user, or changes what one may do. */
    String changeAccounts() {
        String user = choose.user();
        if (!model.users.containsKey(user) || choose.oneIn(8)) {
            return setPassword(user);
        }
        if (choose.oneIn(8)) {
            api.request("DELETE", "/v3/auth/user").with("username", user).send().expect(true);
            model.removeUser(user);
            return "remove user " + user;
        }
        String role = choose.role();
        return model.hasRole(role) && !choose.oneIn(3)
                ? toggle(new Right(role, choose.of("public:*:*", "dev:G:*"), "rw"))
                : toggle(new Membership(role, user));
    }

    private String setPassword(String user) {
        String password = choose.of("first", "second");
        String before = model.users.put(user, password);
        boolean isNew = before == null;
        api.request(isNew ? "POST" : "PUT", "/v3/auth/user")
                .with("username", user)
                .with(isNew ? "password" : "newPassword", password)
                .send()
                .expect(true);
        if (password.equals(before)) {
            api.acknowledged().clear(); // Nothing has changed, so the audit gets no entry.
        }
        return "set password of " + user + " to " + password;
    }

    private String toggle(Membership one) {
        api.request(toggle(model.roles, one), "/v3/auth/role")
                .with("role", one.role())
                .with("username", one.user())
                .send()
                .expect(true);
        return "toggle " + one;
    }

    private String toggle(Right one) {
        api.request(toggle(model.rights, one), "/v3/auth/permission")
                .with("role", one.role())
                .with("resource", one.resource())
                .with("action", one.action())
                .send()
                .expect(true);
        return "toggle " + one;
    }

    /** Adds or removes an element, and returns the method that does the same. */
    private static <T> String toggle(Set<T> all, T one) {
        if (all.add(one)) {
            return "POST";
        }
        all.remove(one);
        return "DELETE";
    }
}
