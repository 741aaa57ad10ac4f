package dev.pharos.server.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.rolling.RollingFileAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;

/**
 * Writes a log file, and opens it again after another program has deleted or moved it. The node
 * would otherwise fill a file that nobody sees, and that is never rotated.
 *
 * <p>Only one thread at a time may write lines.
 */
final class ReopeningAppender extends RollingFileAppender<ILoggingEvent> {
    private Optional<Object> opened = Optional.empty();

    @Override
    public void openFile(String name) throws IOException {
        super.openFile(name);
        opened = identity();
    }

    @Override
    protected void subAppend(ILoggingEvent event) {
        try {
            if (opened.isEmpty() || !opened.equals(identity())) {
                openFile(getFile());
            }
        } catch (IOException e) {
            addError("cannot open " + getFile() + " again, so a line is dropped", e);
            return;
        }
        super.subAppend(event);
    }

    /** Identifies the file that has the name now. The result is empty if there is no such file. */
    private Optional<Object> identity() {
        try {
            var file = Files.readAttributes(Path.of(getFile()), BasicFileAttributes.class);
            // Windows has no file keys.
            return Optional.of(Objects.requireNonNullElse(file.fileKey(), getFile()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
