package dev.pharos.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.bootstrap.process.Release;
import dev.pharos.server.cli.admin.AuditCli;
import dev.pharos.server.cli.admin.DatabaseCli;
import dev.pharos.server.cli.admin.EncryptionCli;
import dev.pharos.server.cli.admin.NamespaceCli;
import dev.pharos.server.cli.admin.UserCli;
import dev.pharos.server.cli.admin.WebhookCli;
import dev.pharos.server.cli.backup.BackupCli;
import dev.pharos.server.cli.backup.RestoreCli;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.config.ConfigCli;
import dev.pharos.server.cli.migrate.MigrateCli;
import dev.pharos.server.cli.node.ClusterCli;
import dev.pharos.server.cli.node.DoctorCli;
import dev.pharos.server.cli.node.DrainCli;
import dev.pharos.server.cli.node.SettingsCli;
import dev.pharos.server.cli.node.StatusCli;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.request.RequestCli;
import dev.pharos.server.cli.service.ServiceCli;
import dev.pharos.server.files.Platform;
import dev.pharos.server.logging.LogText;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** Main class of the command {@code pharos} for operators. */
@Command(
        name = "pharos",
        description = "Manage a node; by default the one that runs in this folder.",
        synopsisSubcommandLabel = "COMMAND",
        versionProvider = CliMain.Version.class,
        footer = {
            "",
            "Examples:",
            "  pharos status",
            "  pharos doctor               what is wrong, and what helps",
            "  pharos config put app.yaml app.yaml --group shop",
            "  pharos config get app.yaml --group shop",
            "  pharos config diff app.yaml --group shop",
            "  pharos config sync configs  how a folder in Git differs from its namespace",
            "  pharos request list         changes that wait for a review",
            "  pharos service list --json",
            "  pharos cluster token",
            "  pharos drain                before a stop for maintenance",
            "  pharos user reset nacos     new password for the administrator",
            "  pharos settings             settings that a node would start with",
            "  pharos migrate import --nacos 10.0.0.5:8848",
            "  pharos backup /backups/pharos.backup",
            "  pharos restore /backups/pharos.backup --verify",
            "  . <(pharos completion)      tab completion in bash and zsh",
            "",
            "Exit codes: 0 success; 1 negative answer: not found, different, not ready;",
            "2 failure: invalid command line, refused, not readable;",
            "3 the node does not run or does not answer. No other node is asked instead."
        })
public final class CliMain {

    private static final List<Class<?>> COMMANDS =
            List.of(
                    StatusCli.class,
                    DoctorCli.class,
                    ConfigCli.class,
                    RequestCli.class,
                    NamespaceCli.class,
                    ServiceCli.class,
                    UserCli.class,
                    AuditCli.class,
                    WebhookCli.class,
                    EncryptionCli.class,
                    ClusterCli.class,
                    DrainCli.class,
                    DatabaseCli.class,
                    SettingsCli.class,
                    MigrateCli.class,
                    BackupCli.class,
                    RestoreCli.class,
                    CompletionCli.class);

    CliMain() {}

    public static void main(String[] words) {
        // A terminal of Windows shows its own code page, such as GBK.
        Charset charset =
                Platform.IS_WINDOWS && Platform.hasTerminal() ? System.out.charset() : UTF_8;
        PrintWriter out = new PrintWriter(System.out, true, charset);
        PrintWriter err = new PrintWriter(System.err, true, charset);
        System.exit(run(out, err, words));
    }

    /** Runs a command line, and returns its exit code. */
    public static int run(PrintWriter out, PrintWriter err, String... words) {
        CommandLine line = new CommandLine(new CliMain());
        commandsFor(words.length == 0 ? "" : words[0]).forEach(line::addSubcommand);
        return line.setOut(out)
                .setErr(err)
                .setParameterExceptionHandler(CliMain::misunderstood)
                .setExecutionExceptionHandler(CliMain::failed)
                .execute(words);
    }

    /** Reading the options of all commands takes longer than most commands do. */
    private static List<Class<?>> commandsFor(String word) {
        return COMMANDS.stream()
                .filter(type -> type != CompletionCli.class)
                .filter(type -> type.getAnnotation(Command.class).name().equals(word))
                .findFirst()
                .map(List::<Class<?>>of)
                .orElse(COMMANDS);
    }

    /** Declares {@code --help} for all commands; the library implements it. */
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Print this help.")
    void help(boolean isRequested) {}

    @Option(names = "--version", versionHelp = true, description = "Print the version.")
    void version(boolean isRequested) {}

    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"Pharos " + Release.version()};
        }
    }

    private static int misunderstood(ParameterException wrong, String[] words) {
        CommandLine command = wrong.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        List<String> near =
                wrong instanceof UnmatchedArgumentException unknown
                        ? unknown.getSuggestions()
                        : List.of();
        String remedy =
                near.isEmpty()
                        ? "see " + name + " --help"
                        : "did you mean " + near.getFirst() + "?";
        command.getErr().println(name + ": " + wrong.getMessage() + " (" + remedy + ")");
        return ExitCodes.FAILED;
    }

    private static int failed(
            Exception failure, CommandLine command, CommandLine.ParseResult parsed) {
        command.getErr().println("pharos: " + LogText.escape(String.valueOf(failure.getMessage())));
        return failure instanceof NodeClient.UnreachableException
                ? ExitCodes.NO_NODE
                : ExitCodes.FAILED;
    }
}
