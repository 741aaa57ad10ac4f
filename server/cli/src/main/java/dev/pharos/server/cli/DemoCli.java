package dev.pharos.server.cli;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Lists the command {@code demo} in the help and for tab completion. The script {@code bin/pharos}
 * runs the demo itself, so this class is called only on Windows.
 */
@Command(
        name = "demo",
        description = "Run three nodes with sample data in a scratch folder, until Ctrl-C.",
        footer = "  pharos demo")
final class DemoCli implements Callable<Integer> {
    @Override
    public Integer call() throws IOException {
        throw new PhrasedException(new Phrase("the demo needs a Unix shell (run sh bin/demo.sh)"));
    }
}
