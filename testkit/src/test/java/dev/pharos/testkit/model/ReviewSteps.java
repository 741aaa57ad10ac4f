package dev.pharos.testkit.model;

import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.Caller;
import dev.pharos.testkit.model.Model.Change;
import dev.pharos.testkit.model.Model.ChangeRequest;
import dev.pharos.testkit.model.Model.ConfigName;
import dev.pharos.testkit.model.Model.Version;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Random work on change requests and protection, each step made in the model too. */
record ReviewSteps(Api api, Model model, Choices choose) {

    static final String OPS = "/v3/admin/ops";

    /** The namespace that may be protected; no other kind of step writes there. */
    static final String PROD = "prod";

    private static final String CALLER = Caller.SERVER;
    private static final String BETA = "beta";

    /** Does something with one of the latest requests that its status allows, mostly. */
    String advance() {
        if (model.requests.isEmpty() || choose.oneIn(4)) {
            return create();
        }
        int id = Math.max(1, model.requests.size() - choose.of(List.of(0, 0, 0, 1, 2)));
        String step =
                switch (request(id).status()) {
                    case "OPEN" ->
                            choose.of(
                                    "approve", "approve", "publish", "publish", "gray", "revise",
                                    "reject");
                    case "APPROVED" ->
                            choose.of("publish", "publish", "gray", "gray", "revise", "withdraw");
                    case "PUBLISHED" -> choose.of("rollback", "rollback", "publish", "create");
                    case "REJECTED" -> choose.of("revise", "publish");
                    default -> choose.of("create", "create", "publish", "rollback");
                };
        return step
                + " request "
                + id
                + " "
                + switch (step) {
                    case "approve" -> approve(id);
                    case "publish" -> publish(id);
                    case "gray" -> release(id);
                    case "revise" -> revise(id);
                    case "reject" -> close(id, "reject", "REJECTED");
                    case "withdraw" -> close(id, "withdraw", "WITHDRAWN");
                    case "rollback" -> rollBack(id);
                    default -> create();
                };
    }

    /** Protects the namespace or ends that, and tries a direct write. */
    String toggleProtection() {
        ConfigName key = new ConfigName(PROD, "b");
        boolean wasProtected = model.protectedNamespaces.remove(PROD);
        model.lostSafeguards.remove(Model.PROTECTION_LOST);
        api.request("POST", "/v3/admin/cs/config")
                .of(key)
                .with("content", "direct")
                .send()
                .expect(!wasProtected);
        api.request(wasProtected ? "DELETE" : "PUT", OPS + "/namespace/protection")
                .with("namespaceId", PROD)
                .send()
                .expect(true);
        if (!wasProtected) {
            model.publish(key, new Version("direct", "text", "", "", "", "", CALLER));
            model.protectedNamespaces.add(PROD);
        }
        return "toggle protection";
    }

    private String create() {
        String namespace = choose.of(Model.PUBLIC, "dev", PROD, PROD);
        List<Change> edits =
                choose
                        .of(List.of(List.of("a.yml"), List.of("a.yml", "b"), List.of("a.yml", "b")))
                        .stream()
                        .map(dataId -> edit(new ConfigName(namespace, dataId)))
                        .toList();
        boolean isAtOnce = choose.oneIn(3) && !model.protectedNamespaces.contains(namespace);
        api.request("POST", OPS + "/request")
                .with("namespaceId", namespace)
                .with("force", "true")
                .with("publish", String.valueOf(isAtOnce))
                .body("application/json", body(edits))
                .send()
                .expect(true);
        model.requests.add(new ChangeRequest(1, 0, edits));
        if (isAtOnce) {
            apply(model.requests.size());
        }
        return "create request " + edits + (isAtOnce ? " and publish it" : "");
    }

    /** Returns a change that is one. */
    private Change edit(ConfigName key) {
        Optional<Version> now = model.formal(key);
        if (now.isPresent() && choose.oneIn(4)) {
            return new Change(key, now, Optional.empty());
        }
        Version version = choose.version();
        return version.isSameAs(now.orElse(null))
                ? edit(key)
                : new Change(key, now, Optional.of(version));
    }

    private static byte[] body(List<Change> changes) {
        return JsonWriter.object(
                json ->
                        json.objects(
                                "changes",
                                changes,
                                (to, change) -> {
                                    to.text("groupName", Model.GROUP)
                                            .text("dataId", change.key().dataId())
                                            .flag("remove", change.after().isEmpty());
                                    change.after()
                                            .ifPresent(
                                                    after ->
                                                            to.text("content", after.content())
                                                                    .text("type", after.type())
                                                                    .text("appName", after.app())
                                                                    .text(
                                                                            "configTags",
                                                                            after.tags())
                                                                    .text("desc", after.desc()));
                                }));
    }

    private String revise(int id) {
        ChangeRequest old = request(id);
        List<Change> edits = old.changes().stream().map(change -> edit(change.key())).toList();
        call("PUT", "", id)
                .with("force", "true")
                .body("application/json", body(edits))
                .send()
                .expect(old.reverts() == 0);
        if (old.reverts() != 0) {
            return "refused";
        }
        stopGray(old);
        model.requests.set(id - 1, new ChangeRequest(old.revision() + 1, old.reverts(), edits));
        return edits.toString();
    }

    private String approve(int id) {
        String revision = String.valueOf(request(id).revision());
        call("POST", "/approve", id).with("revision", revision).send().expect(false);
        call("POST", "/comment", id).with("text", "好").send().expect(true);
        call("POST", "/approve", id)
                .with("revision", revision)
                .asUser(new ApiSteps(api, model, choose).adminToken())
                .send()
                .expect(true);
        return set(id, "APPROVED");
    }

    String close(int id, String step, String status) {
        call("POST", "/" + step, id).send().expect(true);
        stopGray(request(id));
        return set(id, status);
    }

    private String publish(int id) {
        boolean isPossible = mayBePublished(request(id));
        call("POST", "/publish", id).send().expect(isPossible);
        return isPossible ? apply(id) : "refused";
    }

    private String rollBack(int id) {
        ChangeRequest old = request(id);
        List<Change> reversed =
                old.changes().stream()
                        .map(
                                one ->
                                        new Change(
                                                one.key(),
                                                /* before= */ one.after(),
                                                /* after= */ one.before()))
                        .toList();
        boolean isPossible =
                old.status().equals("PUBLISHED")
                        && isCurrent(reversed)
                        && model.requests.stream()
                                .noneMatch(one -> one.reverts() == id && isWaiting(one));
        call("POST", "/rollback", id).send().expect(isPossible);
        if (!isPossible) {
            return "refused";
        }
        model.requests.add(new ChangeRequest(1, id, reversed));
        return model.protectedNamespaces.contains(old.namespace())
                ? "waits"
                : apply(model.requests.size());
    }

    private String release(int id) {
        String percent = choose.of("1", "2");
        List<Change> released =
                request(id).changes().stream().filter(ReviewSteps::hasNewContent).toList();
        boolean isPossible =
                mayBePublished(request(id))
                        && !released.isEmpty()
                        && released.stream()
                                .allMatch(
                                        one ->
                                                hasGray(one)
                                                        || !model.grays(one.key())
                                                                .containsKey(BETA));
        call("PUT", "/gray", id).with("percent", percent).send().expect(isPossible);
        for (Change one : isPossible ? released : List.<Change>of()) {
            String content = one.after().orElseThrow().content();
            model.publishGray(
                    one.key(), BETA, new Version(content, "", "", "", "", percent + "%", CALLER));
        }
        if (isPossible) {
            model.requests.set(id - 1, request(id).released());
        }
        return isPossible ? percent + "%" : "refused";
    }

    /** Makes the changes of a request in the model. */
    String apply(int id) {
        ChangeRequest request = request(id);
        for (Change one : request.changes()) {
            one.after()
                    .ifPresentOrElse(
                            after -> model.replace(one.key(), after.by(CALLER)),
                            () -> removeWithGrays(one.key()));
        }
        removeGrays(request);
        if (request.reverts() != 0) {
            set(request.reverts(), "ROLLED_BACK");
        }
        return set(id, "PUBLISHED");
    }

    private void removeWithGrays(ConfigName key) {
        model.remove(key, CALLER);
        List.copyOf(model.grays(key).keySet()).forEach(name -> model.removeGray(key, name, CALLER));
    }

    /**
     * Returns the id of a waiting request that has a gray release. If there is none, it tries to
     * make one.
     */
    OptionalInt releasedRequest() {
        if (findReleased().isEmpty()) {
            create();
            release(model.requests.size());
        }
        return findReleased();
    }

    private OptionalInt findReleased() {
        return IntStream.rangeClosed(1, model.requests.size())
                .filter(
                        id ->
                                isWaiting(request(id))
                                        && request(id).wasReleased()
                                        && request(id).changes().stream().anyMatch(this::hasGray))
                .findFirst();
    }

    private void stopGray(ChangeRequest request) {
        if (request.wasReleased()) {
            removeGrays(request);
        }
    }

    private void removeGrays(ChangeRequest request) {
        request.changes().stream()
                .filter(this::hasGray)
                .forEach(one -> model.removeGray(one.key(), BETA, CALLER));
    }

    private boolean hasGray(Change change) {
        return hasNewContent(change)
                && Optional.ofNullable(model.grays(change.key()).get(BETA))
                        .map(Version::content)
                        .equals(change.after().map(Version::content));
    }

    private static boolean hasNewContent(Change change) {
        return change.after().isPresent()
                && !change.after()
                        .map(Version::content)
                        .equals(change.before().map(Version::content));
    }

    private boolean mayBePublished(ChangeRequest request) {
        return isWaiting(request)
                && isCurrent(request.changes())
                && model.isKnown(request.namespace())
                && (request.status().equals("APPROVED")
                        || !model.protectedNamespaces.contains(request.namespace()));
    }

    private static boolean isWaiting(ChangeRequest request) {
        return List.of("OPEN", "APPROVED").contains(request.status());
    }

    private boolean isCurrent(List<Change> changes) {
        return changes.stream()
                .allMatch(
                        one ->
                                one.before()
                                        .map(version -> version.by(""))
                                        .equals(
                                                model.formal(one.key())
                                                        .map(version -> version.by(""))));
    }

    private ChangeRequest request(int id) {
        return model.requests.get(id - 1);
    }

    private String set(int id, String status) {
        model.requests.set(id - 1, request(id).with(status));
        return status;
    }

    private Api.Request call(String method, String step, int id) {
        return api.request(method, OPS + "/request" + step).with("id", String.valueOf(id));
    }
}
