package dev.pharos.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.process.TerminalLanguage;
import dev.pharos.server.cli.admin.AuditCli;
import dev.pharos.server.cli.admin.DatabaseCli;
import dev.pharos.server.cli.admin.EncryptionCli;
import dev.pharos.server.cli.admin.LoginReportCli;
import dev.pharos.server.cli.admin.NamespaceCli;
import dev.pharos.server.cli.admin.PermissionCli;
import dev.pharos.server.cli.admin.TokenCli;
import dev.pharos.server.cli.admin.UserCli;
import dev.pharos.server.cli.admin.WebhookCli;
import dev.pharos.server.cli.backup.BackupCli;
import dev.pharos.server.cli.backup.RestoreCli;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.NotFoundException;
import dev.pharos.server.cli.config.ConfigCli;
import dev.pharos.server.cli.link.LinkCli;
import dev.pharos.server.cli.migrate.MigrateCli;
import dev.pharos.server.cli.node.ClusterCli;
import dev.pharos.server.cli.node.DoctorCli;
import dev.pharos.server.cli.node.DrainCli;
import dev.pharos.server.cli.node.SettingsCli;
import dev.pharos.server.cli.node.StatusCli;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.LanguageChoice;
import dev.pharos.server.cli.request.RequestCli;
import dev.pharos.server.cli.service.ServiceCli;
import dev.pharos.server.files.Platform;
import dev.pharos.server.logging.LogText;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;

/** The main class of {@code pharos}, the command line for operators. */
@Command(
        name = "pharos",
        description =
                "Manage a Pharos node. By default, commands use the node that runs in this folder.",
        footer = {
            "  pharos status",
            "  pharos doctor               find problems and show how to fix them",
            "  pharos config put app.yaml app.yaml --group shop",
            "  pharos config get app.yaml --group shop",
            "  pharos config diff app.yaml --group shop",
            "  pharos config sync configs  compare a local folder with its namespace",
            "  pharos request list         list the changes that wait for a review",
            "  pharos service list --json",
            "  pharos cluster token",
            "  pharos drain                move clients away before you stop the node",
            "  pharos user reset nacos     give the administrator a new password",
            "  pharos settings             show the settings that a node would start with",
            "  pharos migrate import --nacos 10.0.0.5:8848",
            "  pharos backup /backups/pharos.backup",
            "  pharos restore /backups/pharos.backup --verify",
            "  . <(pharos completion)      turn on tab completion in bash and zsh",
            "",
            "Exit codes: 0 success; 1 negative answer (not found, different or not ready);",
            "2 failure (invalid command line, refused request or unreadable file);",
            "3 the node is not running or does not answer (no other node is tried)."
        })
public final class CliMain implements LanguageChoice {

    private static final List<Class<?>> COMMANDS =
            List.of(
                    StatusCli.class,
                    DoctorCli.class,
                    ConfigCli.class,
                    RequestCli.class,
                    NamespaceCli.class,
                    ServiceCli.class,
                    UserCli.class,
                    PermissionCli.class,
                    TokenCli.class,
                    LoginReportCli.class,
                    AuditCli.class,
                    WebhookCli.class,
                    LinkCli.class,
                    EncryptionCli.class,
                    ClusterCli.class,
                    DrainCli.class,
                    DatabaseCli.class,
                    SettingsCli.class,
                    MigrateCli.class,
                    BackupCli.class,
                    RestoreCli.class,
                    DemoCli.class,
                    VersionCli.class,
                    CompletionCli.class);

    private final Language language;

    CliMain(Language language) {
        this.language = language;
    }

    @Override
    public Language language() {
        return language;
    }

    public static void main(String[] words) {
        // A Windows terminal expects output in its own code page, such as GBK.
        Charset charset =
                Platform.IS_WINDOWS && Platform.hasTerminal() ? System.out.charset() : UTF_8;
        PrintWriter out = new PrintWriter(System.out, true, charset);
        PrintWriter err = new PrintWriter(System.err, true, charset);
        System.exit(run(TerminalLanguage.current(), out, err, words));
    }

    /** Runs a command line, and returns its exit code. */
    public static int run(Language language, PrintWriter out, PrintWriter err, String... words) {
        if (words.length > 0 && words[0].equals("help")) {
            Stream<String> command = Stream.of(words).skip(1).filter(word -> !word.startsWith("-"));
            String[] withHelp = Stream.concat(command, Stream.of("--help")).toArray(String[]::new);
            return run(language, out, err, withHelp);
        }
        return commandLine(language, words.length == 0 ? "" : words[0])
                .setOut(out)
                .setErr(err)
                .setExecutionStrategy(CliMain::execute)
                .setParameterExceptionHandler(CliMain::misunderstood)
                .setExecutionExceptionHandler(CliMain::failed)
                .execute(words);
    }

    /** Returns the tree of the commands that a command line with this first word needs. */
    public static CommandLine commandLine(Language language, String firstWord) {
        CommandLine line = new CommandLine(new CliMain(language));
        commandsFor(firstWord).forEach(line::addSubcommand);
        line.getCommandSpec().versionProvider(() -> new String[] {VersionCli.text()});
        describeAlike(line);
        return line;
    }

    /** Adds the parts of the help that all commands share. A footer begins with examples. */
    private static void describeAlike(CommandLine command) {
        UsageMessageSpec usage =
                command.getCommandSpec().usageMessage().synopsisSubcommandLabel("COMMAND");
        if (usage.footer().length > 0) {
            Stream<String> heading = Stream.of("", "Examples:");
            usage.footer(Stream.concat(heading, Stream.of(usage.footer())).toArray(String[]::new));
        }
        // A command with an alias is listed twice.
        command.getSubcommands().values().stream().distinct().forEach(CliMain::describeAlike);
    }

    /** Runs the command. The translations are loaded only if it prints a translated help. */
    private static int execute(CommandLine.ParseResult parsed) {
        for (CommandLine command : parsed.asCommandLineList()) {
            Language language = LanguageChoice.of(command.getCommandSpec());
            if (command.isUsageHelpRequested() && !language.isEnglish()) {
                HelpTranslation.load(language).translate(command.getCommandSpec());
                break;
            }
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    /**
     * Returns the command with the given name, or all commands if none has that name. This speeds
     * up the start, because picocli is slow to load all commands.
     */
    private static List<Class<?>> commandsFor(String word) {
        return COMMANDS.stream()
                .filter(type -> type != CompletionCli.class)
                .filter(type -> type.getAnnotation(Command.class).name().equals(word))
                .findFirst()
                .map(List::<Class<?>>of)
                .orElse(COMMANDS);
    }

    /** Declares {@code --help} for all commands. Picocli implements the option. */
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Print this help.")
    void help(boolean isRequested) {}

    @Option(names = "--version", versionHelp = true, description = "Print the version.")
    void version(boolean isRequested) {}

    private static int misunderstood(ParameterException wrong, String[] words) {
        CommandLine command = wrong.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        Phrase remedy = UsageErrors.remedy(wrong);
        // Picocli stops at the first error, so it may not have read --json yet.
        List<String> given = List.of(words);
        Language chosen =
                given.contains("--json")
                        ? Language.ENGLISH
                        : LanguageChoice.of(command.getCommandSpec());
        String problem =
                chosen.isEnglish()
                        ? wrong.getMessage()
                        : chosen.text(UsageErrors.describe(wrong, given));
        command.getErr().println(name + ": " + problem + chosen.text(remedy));
        return ExitCodes.FAILED;
    }

    private static int failed(
            Exception failure, CommandLine command, CommandLine.ParseResult parsed) {
        String message =
                LanguageChoice.of(command.getCommandSpec()).text(Phrase.messageOf(failure));
        command.getErr().println("pharos: " + LogText.escape(message));
        return switch (failure) {
            case NotFoundException _ -> ExitCodes.NEGATIVE;
            case NodeClient.UnreachableException _ -> ExitCodes.NO_NODE;
            default -> ExitCodes.FAILED;
        };
    }
}
