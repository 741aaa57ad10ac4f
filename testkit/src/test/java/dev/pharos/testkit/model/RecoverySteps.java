package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.review.RecoveryEndpoints;
import dev.pharos.server.service.recovery.RecoveryChoice;
import dev.pharos.server.spi.Caller;
import dev.pharos.testkit.client.CachingClient;
import dev.pharos.testkit.model.Model.Change;
import dev.pharos.testkit.model.Model.ChangeRequest;
import dev.pharos.testkit.model.Model.ConfigName;
import dev.pharos.testkit.model.Model.Version;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Recovers a configuration that only a client has, and makes the same change in the model. */
record RecoverySteps(Api api, Model model, Choices choose) {
    private static final String RECOVERY = ReviewSteps.OPS + "/config/recovery";

    /** Takes a number that makes the data id new, because a written key is never held. */
    String recover(int number) {
        String namespace = choose.of(Model.PUBLIC, ReviewSteps.PROD);
        String dataId = choose.of("lost-", "cipher-lost-") + number + ".yml";
        String content = choose.version().content();
        try (CachingClient client = new CachingClient(api.port(), "127.0.2.1")) {
            client.has(new ConfigKey(Namespace.of(namespace), Model.GROUP, dataId), content);
            String preview =
                    new String(
                            api.get(RECOVERY).with("dataIds", dataId).send().bytes(),
                            StandardCharsets.UTF_8);
            // A store holds nothing after it has taken over the tables of a Nacos, or after a
            // deliberate restore.
            boolean isHeld = preview.contains(dataId);
            String md5 = Model.md5(content);
            assertThat(preview.contains("\"proposedMd5\":\"" + md5)).as(preview).isEqualTo(isHeld);
            var choices =
                    new RecoveryEndpoints.RecoveryChoices(
                            List.of(new RecoveryChoice(Model.GROUP, dataId, md5, "")));
            api.request("POST", RECOVERY)
                    .with("namespaceId", namespace)
                    .body("application/json", JsonWriter.object(json -> json.members(choices)))
                    .send()
                    .expect(true);
            if (isHeld) {
                record(new ConfigName(namespace, dataId), content);
            }
            return (isHeld ? "recover " : "fail to recover ") + namespace + "/" + dataId;
        }
    }

    /** Changes the model, and tells {@link AuditLaw} which calls the recovery stands for. */
    private void record(ConfigName key, String content) {
        if (!key.namespace().equals(Model.PUBLIC) && !model.isListed(key.namespace())) {
            api.acknowledged().add("POST /v3/admin/core/namespace");
            model.namespaces.put(key.namespace(), new Model.Space(key.namespace(), "", false));
        }
        api.acknowledged().add("POST " + ReviewSteps.OPS + "/request");
        Version version = new Version(content, "yaml", "", "", "", "", Caller.SERVER);
        var request =
                new ChangeRequest(
                        1, 0, List.of(new Change(key, Optional.empty(), Optional.of(version))));
        if (model.protectedNamespaces.contains(key.namespace())) {
            model.requests.add(request);
        } else {
            model.requests.add(request.with("PUBLISHED"));
            model.replace(key, version);
        }
    }
}
