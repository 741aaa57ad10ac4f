package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.model.Model.ConfigName;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A step that copies a configuration across a link. It is made in the model too. */
record LinkSteps(Api api, Api other, Model model, Choices choose) {
    private static final String CONFIG = "/v3/admin/cs/config";
    private static final String LINK = "/v3/admin/ops/link";

    /**
     * Links the node to a server that has one configuration, and then removes the link. The link
     * must copy the configuration, unless the node has its own version. A gray release of the node
     * is a difference too.
     */
    String copy(HurriedNode node) {
        ConfigName key = choose.of(List.of(Choices.KEYS.get(1), Choices.SECRET));
        String content = "linked: " + choose.of("a", "名字");
        boolean differs =
                model.formal(key).filter(own -> !own.content().equals(content)).isPresent()
                        || hasPublicGrays();
        other.request("POST", CONFIG).of(key).with("content", content).send().expect(true);
        String address = "127.0.0.1:" + other.port();
        api.request("POST", LINK)
                .with("name", "old")
                .with("to", address)
                .with("user", OperatorLogin.MOVER)
                .with("linkPassword", OperatorLogin.password(address))
                .with("namespaces", Model.PUBLIC)
                .with("instances", "none")
                .send()
                .expect(true);
        await().pollInSameThread()
                .untilAsserted(
                        () -> {
                            node.hurry(1);
                            assertThat(api.get(LINK).send().text())
                                    .contains(differs ? "\"not-in-sync\"" : "\"in-sync\"");
                        });
        removeLink(node);
        other.request("DELETE", CONFIG).of(key).send().expect(true);
        if (model.formal(key).isEmpty()) {
            model.publish(key, new Model.Version(content, "text", "", "", "", "", "link old"));
        }
        return "copy " + key + " across a link";
    }

    private boolean hasPublicGrays() {
        return model.grays.entrySet().stream()
                .anyMatch(
                        one ->
                                one.getKey().namespace().equals(Model.PUBLIC)
                                        && !one.getValue().isEmpty());
    }

    /** Hurries the node during the removal, which waits for the periodic work of the link. */
    private void removeLink(HurriedNode node) {
        CompletableFuture<Void> removal =
                CompletableFuture.runAsync(
                        () -> api.request("DELETE", LINK).with("name", "old").send().expect(true),
                        Thread::startVirtualThread);
        await().pollInSameThread()
                .until(
                        () -> {
                            node.hurry(1);
                            return removal.isDone();
                        });
        removal.join();
    }
}
