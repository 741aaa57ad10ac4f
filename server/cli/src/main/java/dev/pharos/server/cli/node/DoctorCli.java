package dev.pharos.server.cli.node;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.GrpcProbe;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.options.StartOptions;
import dev.pharos.server.cli.options.TlsOptions;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.LanguageChoice;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.logging.LogText;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The command {@code doctor}, which prints the problems of a running or stopped node. */
@Command(
        name = "doctor",
        description = {
            "Print the problems of a node and how to fix them. The exit code is 1 if there are"
                    + " problems.",
            "If the node is not running, check whether it could start."
        },
        footer = {
            "  pharos doctor",
            "  pharos doctor --language zh",
            "  pharos doctor --server 10.0.0.7:8848 --json"
        })
public final class DoctorCli implements Callable<Integer>, LanguageChoice {
    private static final int PORT_MAX = 65_535;

    /**
     * The longest wait for a finding. A peer counts as unreachable after five seconds of silence.
     * The node reports the finding four seconds later. One more second is a margin.
     */
    private static final Duration FINDINGS_DELAY = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(250);
    private static final Phrase NONE = new Phrase("no findings");
    private static final Phrase DOWN =
            new Phrase(
                    "no node runs on {folder}. The command checked whether a node could start with"
                            + " this data folder. It did not check the Raft log, the snapshots, the"
                            + " database or the other nodes");

    /** Fetches the health report of a node. */
    interface HealthSource {
        JsonObject read() throws IOException;
    }

    private boolean isRunning;

    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private OutputFormat format = new OutputFormat();
    @Mixin private StartOptions start = new StartOptions();
    @Mixin private TlsOptions tls = new TlsOptions();

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT",
            description =
                    "Check the HTTP and gRPC ports of this node or proxy, as a client would use"
                            + " them.")
    private Optional<String> server = Optional.empty();

    @Option(
            names = "--grpc-offset",
            paramLabel = "N",
            description = "With --server: the gRPC port minus the HTTP port (default: 1000).")
    private int grpcOffset = 1000;

    /** The option or the variable that gave the address of the node. */
    private String serverSource = "--server";

    @Option(
            names = "--language",
            paramLabel = "en|zh",
            description = "The language of the output (default: the language of your locale).")
    private Optional<String> language = Optional.empty();

    /** Returns the language of {@code --language}, which overrides the environment. */
    @Override
    public Language language() {
        return language.filter(DoctorCli::isLanguage)
                .map(Language::of)
                .orElseGet(() -> LanguageChoice.of(spec.root()));
    }

    private static boolean isLanguage(String code) {
        return Language.of(code).toString().equals(code);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (language.filter(name -> !isLanguage(name)).isPresent()) {
            throw new PhrasedException(
                    new Phrase("--language {language} (expected: en or zh)")
                            .with("language", language.get()));
        }
        ParseResult given = spec.commandLine().getParseResult();
        if (server.isEmpty()
                && !given.hasMatchedOption("--data")
                && !given.hasMatchedOption("--home")) {
            server = NodeCommand.serverOfEnvironment();
            serverSource = NodeCommand.SERVER_VARIABLE;
        }
        List<ReportedFinding> findings =
                server.isPresent() ? ofServer(server.get()) : ofFolder(start.dataOfStart());
        List<JsonObject> shown = findings.stream().map(ReportedFinding::json).toList();
        format.result(
                json ->
                        json.flag("running", isRunning)
                                .objects("findings", shown, JsonWriter::members));
        if (findings.isEmpty()) {
            format.line(NONE);
        } else if (!format.json()) {
            findings.forEach(one -> one.lines(Phrase.EMPTY).forEach(this::print));
        }
        return findings.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    private List<ReportedFinding> ofServer(String address)
            throws IOException, InterruptedException {
        NodeClient node = tls.client(serverSource, address);
        URL url = URI.create(node.base()).toURL();
        int port = url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
        int grpcPort = port + grpcOffset;
        if (grpcPort < 1 || grpcPort > PORT_MAX) {
            throw new PhrasedException(
                    new Phrase(
                                    "the gRPC port would be {port} (expected: 1..{max}; see"
                                            + " --grpc-offset)")
                            .with("port", grpcPort)
                            .with("max", PORT_MAX));
        }
        List<ReportedFinding> all = new ArrayList<>();
        List<Finding> ofPorts = new ArrayList<>();

        Optional<Phrase> absence = Optional.empty();
        try {
            all.addAll(ask(node));

        } catch (IOException e) {
            ofPorts.add(unreachable(url.getHost() + ":" + port, e));
            absence =
                    Optional.ofNullable(e.getCause())
                            .filter(DoctorCli::isAbsence)
                            .map(GrpcProbe::describe);
        }
        Optional<Phrase> grpcProblem = GrpcProbe.problem(url.getHost(), grpcPort);
        if (grpcProblem.isPresent() && !grpcProblem.equals(absence)) {
            ofPorts.add(
                    FindingKind.GRPC_UNREACHABLE
                            .at(url.getHost() + ":" + grpcPort)
                            .with("reason", grpcProblem.get()));
        }
        all.addAll(0, ReportedFinding.of(ofPorts));
        return all;
    }

    /**
     * Returns whether the connection was refused or the host is unknown. If this happens on both
     * the HTTP port and the gRPC port, the command reports one problem instead of two.
     */
    private static boolean isAbsence(Throwable failure) {
        return failure instanceof ConnectException || failure instanceof UnknownHostException;
    }

    private static Finding unreachable(String place, IOException failure) {
        IOException cause = failure.getCause() instanceof IOException inner ? inner : null;
        if (cause == null || !NodeClient.isBroken(cause)) {
            return FindingKind.HTTP_UNREACHABLE
                    .at(place)
                    .with("reason", GrpcProbe.describe(cause == null ? failure : cause));
        }
        // NodeClient wraps each failure in an exception with advice for the user. Show that advice
        // only for TLS failures. For the rest, show only the wrapped exception.
        Phrase reason = GrpcProbe.describe(cause instanceof SSLException ? failure : cause);
        return FindingKind.HTTP_BROKEN.at(place).with("reason", reason);
    }

    private List<ReportedFinding> ofFolder(Path folder) throws IOException, InterruptedException {
        try {
            return ask(NodeCommand.localClient(folder));
        } catch (IOException e) {
            Optional<Finding> unusable = DataFolder.check(folder);
            if (unusable.filter(one -> one.kind() == FindingKind.NODE_SILENT).isPresent()) {
                return ReportedFinding.of(List.of(unusable.get()));
            }
            format.line(DOWN.with("folder", folder));
            return ReportedFinding.of(
                    Stream.concat(unusable.stream(), start.findings().stream()).toList());
        }
    }

    private List<ReportedFinding> ask(NodeClient node) throws IOException, InterruptedException {
        List<ReportedFinding> findings = ask(() -> health(node), node.base(), FINDINGS_DELAY);
        isRunning = true;
        return findings;
    }

    /**
     * Returns the problems that a node lists in its health report.
     *
     * <p>A report can show a bad status a few seconds before it lists the problem that causes it.
     * This method then polls for up to {@code patience}. If the problem is still not listed, the
     * method adds a general problem, such as {@code NODE_DEGRADED}.
     */
    static List<ReportedFinding> ask(HealthSource source, String place, Duration patience)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        JsonObject health = source.read();
        while (unexplained(health, place).isPresent() && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL);
            health = source.read();
        }
        List<ReportedFinding> own =
                ReportedFinding.of(unexplained(health, place).stream().toList());
        return Stream.concat(own.stream(), ReportedFinding.in(health).stream()).toList();
    }

    private JsonObject health(NodeClient node) throws IOException {
        NodeClient.Response response = node.find("/actuator/health", Map.of());
        if (!response.isSuccess() || !response.body().startsWith("{\"status\"")) {
            throw new PhrasedException(
                    new Phrase("HTTP {status} from {node}/actuator/health")
                            .with("status", response.status())
                            .with("node", node.base()));
        }
        return Json.parse(response.body());
    }

    private static Optional<Finding> unexplained(JsonObject health, String place) {
        return unexplained(health, place, "durable", FindingKind.NODE_DEGRADED)
                .or(() -> unexplained(health, place, "readiness", FindingKind.NODE_NOT_READY));
    }

    private static Optional<Finding> unexplained(
            JsonObject health, String place, String component, FindingKind kind) {
        List<ReportedFinding> findings = ReportedFinding.in(health);
        return Optional.of(ReportedFinding.details(health, component))
                .filter(details -> details.has("cause"))
                .map(details -> details.phrase("cause"))
                .filter(cause -> findings.stream().noneMatch(one -> explains(one, health, cause)))
                .map(cause -> kind.at(place).with("reason", cause));
    }

    private static boolean explains(ReportedFinding finding, JsonObject health, Phrase cause) {
        String node = ReportedFinding.nodeOf(health);
        return finding.refusesWritesAt(node)
                || finding.isSlowNetworkOf(node)
                || finding.json().text("cause").filter(cause.english()::contains).isPresent();
    }

    private void print(Phrase line) {
        format.out().println(LogText.escape(format.language().text(line)));
    }
}
