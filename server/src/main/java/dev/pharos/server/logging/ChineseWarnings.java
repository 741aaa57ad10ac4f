package dev.pharos.server.logging;

import static java.util.Objects.requireNonNullElse;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import dev.pharos.core.model.Phrase;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.MessageFormatter;

/**
 * Shows the warnings on standard error in Chinese. The log files stay English, and so do errors.
 *
 * <p>A warning is translated if its pattern is listed in this class. For any other warning, a
 * Chinese line names the log file that contains the warning.
 */
public final class ChineseWarnings extends LayoutBase<ILoggingEvent> {
    /** The translations that are used if every argument of the warning is a {@link Phrase}. */
    static final Map<String, String> OF_PHRASES =
            Map.of(
                    "{}; {}", "{}；{}",
                    "settings: {}", "{}",
                    "this node refuses to form or join a cluster: {}; {}", "本节点拒绝组建或加入集群：{}；{}",
                    "this node is not ready, so clients are sent to other nodes: {}",
                            "本节点尚未就绪，客户端会被转到其他节点：{}",
                    "finding={} place=\"{}\" cause=\"{}\" remedy=\"{}\"", "{}（{}）：{}；处理：{}");

    /** The translations of warnings whose arguments are only names and numbers. */
    static final Map<String, String> OF_NAMES =
            Map.of(
                    "settings: {} settings have no effect in Pharos; nacos.log lists them",
                    "有 {} 项设置在 Pharos 中不起作用；运行 pharos settings 可以查看",
                    "settings: these settings have no effect in Pharos: {}",
                    "以下设置在 Pharos 中不起作用：{}",
                    "{} configurations are served from this node's local copy, which may be out of"
                            + " date",
                    "有 {} 个配置由本节点的本地副本提供，可能不是最新的",
                    "this node is not ready, so clients are sent to other nodes: {}",
                    "本节点尚未就绪，客户端会被转到其他节点；运行 pharos doctor 可以查看原因",
                    "finding={} place=\"{}\" cause=\"{}\" remedy=\"{}\"",
                    "发现问题 {}；运行 pharos doctor 可以查看原因和处理办法");

    private final Layout<ILoggingEvent> english;
    private final boolean keepsEnglish;

    ChineseWarnings(Layout<ILoggingEvent> english, boolean keepsEnglish) {
        this.english = english;
        this.keepsEnglish = keepsEnglish;
        setContext(english.getContext());
    }

    /** Prints each warning only in Chinese. Call this before the node starts. */
    public static void replaceLogLines() {
        install(false);
    }

    /**
     * Prints each warning in Chinese after its English log line. The start script then shows only
     * the Chinese line. Call this before the node starts.
     */
    public static void followLogLines() {
        install(true);
    }

    private static void install(boolean keepsEnglish) {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        if (root.getAppender(LogbackSetup.STANDARD_ERROR) instanceof StandardErrorAppender appender
                && appender.getEncoder() instanceof LayoutWrappingEncoder<ILoggingEvent> encoder) {
            encoder.setLayout(new ChineseWarnings(encoder.getLayout(), keepsEnglish));
        }
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String line = english.doLayout(event);
        if (!event.getLevel().equals(Level.WARN)) {
            return line;
        }
        Optional<String> chinese = translate(event).or(() -> pointToLogFile(event));
        if (chinese.isEmpty()) {
            // No log file is open yet, so the English line is the only record of this warning.
            // The start scripts hide only lines that begin with a date, so the prefix keeps this
            // line visible.
            return "警告：" + line;
        }
        return (keepsEnglish ? line : "")
                + "警告："
                + LogText.escape(chinese.get())
                + System.lineSeparator();
    }

    private static Optional<String> translate(ILoggingEvent event) {
        Object[] arguments = requireNonNullElse(event.getArgumentArray(), new Object[0]);
        String pattern = String.valueOf(event.getMessage());
        boolean hasPhrases = Stream.of(arguments).allMatch(Phrase.class::isInstance);
        Object[] values =
                Stream.of(arguments)
                        .map(one -> one instanceof Phrase phrase ? phrase.chinese() : one)
                        .toArray();
        return Optional.ofNullable((hasPhrases ? OF_PHRASES : OF_NAMES).get(pattern))
                .map(chinese -> MessageFormatter.basicArrayFormat(chinese, values));
    }

    private Optional<String> pointToLogFile(ILoggingEvent event) {
        String file = TopicAppender.fileOf(event.getLoggerName()) + ".log";
        return Optional.ofNullable(getContext().getProperty(LogFiles.FOLDER))
                .map(folder -> "日志中新增了 1 条只有英文的警告（WARN），见 " + Path.of(folder, file));
    }
}
