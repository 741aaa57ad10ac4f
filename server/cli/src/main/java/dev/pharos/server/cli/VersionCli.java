package dev.pharos.server.cli;

import dev.pharos.server.bootstrap.process.ProductVersion;
import dev.pharos.server.cli.output.OutputFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code version}, which does the same as the option {@code --version}. */
@Command(name = "version", description = "Print the version.", footer = "  pharos version")
final class VersionCli implements Runnable {
    @Mixin private OutputFormat format = new OutputFormat();

    @Override
    public void run() {
        format.line(text());
        format.result(json -> json.text("version", ProductVersion.current()));
    }

    static String text() {
        return "Pharos " + ProductVersion.current();
    }
}
