package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.Caller;
import dev.pharos.testkit.client.ConfigClient;
import dev.pharos.testkit.golden.json.JsonValue.Members;
import dev.pharos.testkit.model.Model.ConfigName;

/** Lets clients receive a random change. Exactly the client that then disconnects must be shown. */
record EffectSteps(Api api, Model model, Choices choose) {
    String loseAReceiver() {
        ConfigName key = choose.key();
        // The addresses are new in each step, so that no client looks like an earlier client.
        String prefix = "127.1." + model.history.size() % 250 + ".";
        try (ConfigClient staying = listening(prefix + 1, key);
                ConfigClient leaving = listening(prefix + 2, key)) {
            String content = "effect: " + model.history.size();
            api.request("POST", "/v3/admin/cs/config")
                    .of(key)
                    .with("content", content)
                    .send()
                    .expect(true);
            model.publish(key, new Model.Version(content, "text", "", "", "", "", Caller.SERVER));
            staying.receiveChange();
            leaving.receiveChange().close();
            await().pollInSameThread()
                    .untilAsserted(
                            () -> {
                                Members newest =
                                        (Members)
                                                api.get(ReviewSteps.OPS + "/config/effect")
                                                        .of(key)
                                                        .send()
                                                        .data()
                                                        .elements("versions")
                                                        .getFirst();
                                assertThat(newest.text("md5")).contains(staying.md5());
                                Members effect = (Members) newest.find("effect").orElseThrow();
                                assertThat(effect.elements("departures"))
                                        .map(one -> ((Members) one).text("ip").orElseThrow())
                                        .containsExactly(prefix + 2);
                            });
        }
        return "publish " + key + " and lose a receiver";
    }

    private ConfigClient listening(String ip, ConfigName key) {
        return new ConfigClient(api.port(), ip, key.namespace(), Model.GROUP, key.dataId()).load();
    }
}
