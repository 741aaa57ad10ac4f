package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.model.Model.ConfigName;
import dev.pharos.testkit.model.Model.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Faults of a database, and what an operator does after them. Each is made in the model too. */
record DatabaseFaults(Api api, Database database, Model model, Choices choose) {

    /**
     * Withdraws a request with a gray release while the database hangs. The request and its gray
     * release must stay or end together.
     */
    String hang() {
        ReviewSteps reviews = new ReviewSteps(api, model, choose);
        OptionalInt id = reviews.releasedRequest();
        database.server().freeze();
        try {
            await().pollInSameThread()
                    .until(
                            () -> api.get("/actuator/health/durable").sendOnce().status(),
                            seen -> seen != 200);
            api.request("POST", "/v3/admin/cs/config")
                    .of(choose.key())
                    .with("content", "refused")
                    .sendOnce()
                    .expect(false);
            id.ifPresent(
                    one ->
                            api.request("POST", ReviewSteps.OPS + "/request/withdraw")
                                    .with("id", String.valueOf(one))
                                    .sendOnce()
                                    .expect(false));
        } finally {
            database.server().thaw();
        }
        awaitWrites();
        return "the database hangs"
                + (id.isPresent() ? " while request " + id.getAsInt() + " is withdrawn" : "");
    }

    void awaitWrites() {
        await().pollInSameThread()
                .until(
                        () -> api.get("/actuator/health/durable").sendOnce().status(),
                        seen -> seen == 200);
    }

    /**
     * Revokes the permissions of roles without users. A node takes those from the tables only when
     * their role gets a user.
     */
    void revokeUnusedRights() {
        for (Model.Right one : List.copyOf(model.rights)) {
            if (!model.hasRole(one.role())) {
                api.request("DELETE", "/v3/auth/permission")
                        .with("role", one.role())
                        .with("resource", one.resource())
                        .with("action", one.action())
                        .send()
                        .expect(true);
                model.rights.remove(one);
            }
        }
    }

    /**
     * Imports the versions of the public namespace that a dump has replaced. All of them must come
     * back.
     */
    void importSetAside(Path setAside, Model before) throws IOException {
        Map<ConfigName, Version> lost = new HashMap<>(before.formal);
        lost.entrySet()
                .removeIf(
                        one ->
                                !one.getKey().namespace().equals(Model.PUBLIC)
                                        || model.formal(one.getKey())
                                                .map(Version::content)
                                                .equals(Optional.of(one.getValue().content())));
        if (lost.isEmpty()) {
            return;
        }
        List<Path> zips;
        try (Stream<Path> files = Files.walk(setAside)) {
            zips = files.filter(file -> file.endsWith("public.zip")).toList();
        }
        assertThat(zips).as("files in set-aside").hasSize(1);
        ApiSteps calls = new ApiSteps(api, model, choose);
        calls.upload(Model.PUBLIC, "OVERWRITE", Files.readAllBytes(zips.getFirst()));
        lost.forEach(calls::storeExported);
    }
}
