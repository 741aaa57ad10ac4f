package dev.pharos.testkit.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.distribution.PlainContainer.Place;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The resources that {@code helm template} prints, and what a kubelet does with them. */
record RenderedChart(List<Document> resources) {
    static final String FOLDER = "deploy/helm/pharos";
    private static final String NAMESPACE = "shop";

    /** Renders the chart with an image and these values, each as {@code KEY=VALUE}. */
    static RenderedChart with(String... values) throws IOException, InterruptedException {
        ProcessResult result = template(values);
        assertThat(result.status()).as(result.text()).isZero();
        return new RenderedChart(Document.all(result.text()));
    }

    static ProcessResult template(String... values) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("helm", "template", "pharos", FOLDER));
        words.addAll(List.of("--namespace", NAMESPACE, "--set=image.repository=own/pharos"));
        for (String value : values) {
            words.add("--set=" + value);
        }
        return Programs.run(Map.of(), words.toArray(String[]::new));
    }

    /** Adds a Secret that exists besides the chart. */
    RenderedChart withSecret(String name, String key, String value) {
        List<Document> all = new ArrayList<>(resources);
        Map<String, String> data =
                Map.of(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8)));
        all.add(
                new Document(
                        Map.of("kind", "Secret", "metadata", Map.of("name", name), "data", data)));
        return new RenderedChart(all);
    }

    Document resource(String kind, String name) {
        return resources.stream()
                .filter(one -> one.text("kind").equals(kind))
                .filter(one -> one.text("metadata", "name").equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind + " " + name));
    }

    Document statefulSet() {
        return resource("StatefulSet", "pharos").at("spec");
    }

    Document pod() {
        return statefulSet().at("template", "spec");
    }

    Document container() {
        return pod().at("containers").named("pharos");
    }

    private int port(String name) {
        return Integer.parseInt(container().at("ports").named(name).text("containerPort"));
    }

    /** Returns the place of a pod, with the host name that Kubernetes gives it. */
    Place place(int ordinal, String ip, HostsFile hosts) {
        String name =
                "pharos-%d.%s.%s.svc.cluster.local"
                        .formatted(ordinal, statefulSet().text("serviceName"), NAMESPACE);
        return new Place(hosts, name, ip, port("http"));
    }

    PlainContainer start(Path home, Place place) throws IOException {
        mountConfigMaps(home);
        Files.createDirectories(home.resolve("data/lost+found")); // as on a new volume
        String pod = place.name().substring(0, place.name().indexOf('.'));
        return new PlainContainer(home, place, environment(pod), container().texts("args"));
    }

    /** Writes the files of the ConfigMaps, also for a running pod. */
    void mountConfigMaps(Path home) throws IOException {
        for (Document volume : pod().items("volumes")) {
            if (volume.has("configMap")) {
                String path =
                        container().at("volumeMounts").named(volume.text("name")).text("mountPath");
                Path folder =
                        Files.createDirectories(
                                home.resolve(
                                        Path.of(PlainContainer.HOME).relativize(Path.of(path))));
                Document map = resource("ConfigMap", volume.text("configMap", "name"));
                for (Map.Entry<String, String> file : map.textMap("data").entrySet()) {
                    Path next = Files.writeString(folder.resolve("next"), file.getValue());
                    Files.move(next, folder.resolve(file.getKey()), ATOMIC_MOVE);
                }
            }
        }
    }

    private Map<String, String> environment(String pod) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (Document variable : container().items("env")) {
            String value;
            if (variable.has("value")) {
                value = variable.text("value");
                for (Map.Entry<String, String> earlier : variables.entrySet()) {
                    value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
                }
            } else if (variable.has("valueFrom", "secretKeyRef")) {
                Document key = variable.at("valueFrom", "secretKeyRef");
                String encoded = resource("Secret", key.text("name")).text("data", key.text("key"));
                value = new String(Base64.getDecoder().decode(encoded), UTF_8);
            } else {
                String field = variable.text("valueFrom", "fieldRef", "fieldPath");
                value = Objects.requireNonNull(Map.of("metadata.name", pod).get(field), field);
            }
            variables.put(variable.text("name"), value);
        }
        return variables;
    }

    /** Returns whether a probe, such as {@code readinessProbe}, succeeds now. */
    boolean passes(String probe, PlainContainer pod) throws InterruptedException {
        Document get = container().at(probe, "httpGet");
        URI uri =
                URI.create(
                        "%s://%s:%d%s"
                                .formatted(
                                        get.text("scheme"),
                                        pod.place().ip(),
                                        port(get.text("port")),
                                        get.text("path")));
        try (TestHttp http = new TestHttp()) {
            return http.send(HttpRequest.newBuilder(uri)).statusCode() == 200;
        } catch (IOException _) {
            return false;
        }
    }

    ProcessResult preStop(PlainContainer pod) throws IOException, InterruptedException {
        return pod.exec(container().texts("lifecycle", "preStop", "exec", "command"));
    }
}
