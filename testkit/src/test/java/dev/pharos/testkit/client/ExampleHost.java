package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.testkit.cluster.IsolatedNode;
import dev.pharos.testkit.cluster.TestCertificate;
import dev.pharos.testkit.machine.Tools;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A network namespace with a node at 127.0.0.1:8848, like the machine of somebody who tries an
 * example. Ports 80 and 443 are free there, and nothing that a framework sends can leave it.
 */
final class ExampleHost implements AutoCloseable {
    static final String USER = "app";
    static final String PASSWORD = "Secret-1";

    /** Dubbo and the Python SDK want an address that is not loopback. It leads nowhere. */
    private static final String NETWORK =
            "ip link add near type veth peer name far && ip address add 192.0.2.1/24 dev near"
                    + " && ip link set near up && ip link set far up";

    private static final String API = "http://127.0.0.1:8848/nacos/v1";

    private final Path folder;
    private final IsolatedNode node;
    private final Optional<TestCertificate> certificate;
    private final List<Process> processes = new ArrayList<>();
    private String login = "";

    private ExampleHost(Path folder, Optional<TestCertificate> certificate, List<String> settings)
            throws IOException {
        this.folder = folder;
        this.certificate = certificate;
        String[] options =
                Stream.concat(Stream.of("pharos.auth.first-admin=false"), settings.stream())
                        .map(setting -> "--set=" + setting)
                        .toArray(String[]::new);
        this.node = IsolatedNode.start(folder.resolve("node"), options);
        try {
            run(NETWORK);
        } catch (IOException | AssertionError failure) {
            node.close();
            throw failure;
        }
    }

    /** Starts a node without TLS. */
    static ExampleHost start(Path folder, String... settings) throws IOException {
        return new ExampleHost(folder, Optional.empty(), List.of(settings));
    }

    /** Starts a node that only accepts TLS. */
    static ExampleHost startWithTls(Path folder, TestCertificate certificate, String... settings)
            throws IOException {
        String tls = "nacos.remote.server.rpc.tls.";
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(List.of("server.ssl.enabled=true", tls + "enableTls=true"));
        all.add(tls + "compatibility=false");
        all.add(tls + "certChainFile=" + certificate.chain());
        all.add(tls + "certPrivateKey=" + certificate.key());
        return new ExampleHost(folder, Optional.of(certificate), all);
    }

    /** Returns why this machine cannot make one, in one line; empty when it can. */
    static Optional<String> missing() {
        if (!IsolatedNode.possible()) {
            return Optional.of("needs the right to create a network namespace");
        }
        return Stream.of("curl", "openssl", "setsid")
                .filter(program -> !Tools.has(program))
                .map(program -> "needs " + program)
                .findFirst();
    }

    /** Creates {@link #USER}, who is no administrator; {@link #curl} then logs in as that user. */
    void addUser() throws IOException {
        String password = " -d password=" + PASSWORD;
        curl("curl " + API + "/auth/users/admin" + password);
        String answer = curl("curl " + API + "/auth/login -d username=nacos" + password);
        String token = Json.parse(answer).text("accessToken", "");
        String admin = "curl -d accessToken=" + token + " " + API;
        curl(admin + "/auth/users -d username=" + USER + password);
        curl(admin + "/auth/roles -d role=apps -d username=" + USER);
        curl(admin + "/auth/permissions -d role=apps -d 'resource=public:*:*' -d action=rw");
        login = " -d username=" + USER + password;
    }

    /** Returns the instances of a service as JSON. */
    String instances(String service) throws IOException {
        return curl("curl --get " + API + "/ns/instance/list -d serviceName=" + service);
    }

    /** Runs a command of curl, with the login and the TLS that this node needs. */
    String curl(String command) throws IOException {
        String line = command + login + " --silent --show-error --fail --noproxy '*'";
        return run(
                certificate
                        .map(own -> line.replace("http:", "https:") + " --cacert " + own.chain())
                        .orElse(line));
    }

    /**
     * Starts nginx with {@code deploy/nginx.conf} in front of the node.
     *
     * @param http replaces the line that opens the HTTP port
     * @param grpc replaces the line that opens the gRPC port
     */
    void startNginx(String http, String grpc) throws IOException {
        String text =
                Files.readString(Repository.top().resolve("deploy/nginx.conf"))
                        .replace("listen 8848;", "access_log off; " + http)
                        .replace("listen 9848;", grpc)
                        .replaceAll(":([89])85[012] ", ":$1848 ");
        Files.writeString(folder.resolve("nginx.conf"), text);
        String command =
                "nginx -p \"$PWD/\" -e stderr -g 'daemon off; pid nginx.pid;' -c nginx.conf";
        Path log = folder.resolve("nginx.log");
        start(command, folder, Map.of(), log);
        // It writes this file after it has opened its ports.
        Awaitility.await("nginx; see " + log)
                .until(() -> Files.exists(folder.resolve("nginx.pid")));
    }

    /** Runs a command to its end, and returns its output. Fails: when the command does. */
    String run(String command) throws IOException {
        Path log = folder.resolve("command.log");
        int status = start(command, folder, Map.of(), log).onExit().join().exitValue();
        String output = Files.readString(log);
        assertThat(status).as("%s: %s", command, output).isZero();
        return output;
    }

    /** Starts a command as a terminal does: in a group of its own, which Ctrl-C reaches. */
    Process start(String command, Path directory, Map<String, String> environment, Path log)
            throws IOException {
        List<String> words = new ArrayList<>(node.inside());
        words.addAll(List.of("setsid", "env", "--default-signal=INT", "bash", "-c", command));
        ProcessBuilder builder =
                new ProcessBuilder(words)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(?i)NACOS_.*|.*_proxy"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    void pressCtrlC(Process process) throws IOException {
        run("kill -INT -- -" + process.pid());
    }

    @Override
    public void close() {
        for (Process process : processes) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
        node.close();
    }
}
