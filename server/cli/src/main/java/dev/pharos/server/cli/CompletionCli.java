package dev.pharos.server.cli;

import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The command {@code completion}, which prints the shell script for tab completion. */
@Command(
        name = "completion",
        description = "Print the script for tab completion.",
        footer = {
            "  . <(pharos completion)",
            "  pharos completion > /etc/bash_completion.d/pharos"
        })
final class CompletionCli implements Runnable {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        out.print(AutoComplete.bash("pharos", spec.root().commandLine()));
        out.flush();
    }
}
