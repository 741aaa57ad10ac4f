package dev.pharos.server.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in the data folder that counts the starts of a node. Other nodes use the count to
 * recognize that this node has restarted.
 *
 * <p>Losing the file is harmless. The count then begins at 1 again, but each start also has a
 * random number that identifies it.
 */
public record StartCounterFile(Path folder) {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final String NAME = "starts";
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    /**
     * Increments the counter and returns the number of this start, beginning with 1. If the file
     * cannot be written, only a warning is logged. Blocks the caller.
     */
    public long next() {
        Path file = folder.resolve(NAME);
        long number = last(file) + 1;
        try {
            AtomicFile.write(folder, NAME, Long.toString(number));
        } catch (IOException e) {
            LOG.warn("cannot write the start counter to {}: {}", file, e.toString());
        }
        return number;
    }

    private static long last(Path file) {
        try {
            if (!Files.exists(file)) {
                return 0;
            }
            String line = Files.readString(file, UTF_8).strip();
            if (NUMBER.matcher(line).matches()) {
                return Long.parseLong(line);
            }
            LOG.warn(
                    "{} does not contain a valid number, so the count of this node's starts begins"
                            + " at 1 again",
                    file);
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be read, so the count of this node's starts begins at 1 again: {}",
                    file,
                    e.toString());
        }
        return 0;
    }
}
