package dev.pharos.server.logging;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.rolling.RollingFileAppender;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Writes each log line to the file for its topic, such as naming or Raft. The files have the same
 * names as in Nacos 1.x to 3.x. All other lines go to nacos.log. A file is created when its first
 * line is written.
 */
final class TopicAppender extends AppenderBase<ILoggingEvent> {
    private static final String OTHERS = "nacos";

    /** Maps prefixes of logger names to log files. The first matching prefix decides. */
    private static final List<Topic> TOPICS =
            List.of(
                    new Topic("dev.pharos.decision.naming", "naming-server"),
                    new Topic("dev.pharos.decision.config", "config-server"),
                    new Topic("dev.pharos.server.state.NamingStateMachine", "naming-server"),
                    new Topic("dev.pharos.server.cluster.replication", "naming-distro"),
                    new Topic("dev.pharos.server.cluster.transport", "nacos-cluster"),
                    new Topic("dev.pharos.server.cluster.raft", "naming-raft"),
                    new Topic("dev.pharos.server.healthcheck", "naming-server"),
                    new Topic("dev.pharos.server.api.naming", "naming-server"),
                    new Topic("dev.pharos.server.push", "naming-push"),
                    new Topic("dev.pharos.server.state.ConfigStateMachine", "config-server"),
                    new Topic("dev.pharos.raft", "naming-raft"),
                    new Topic("dev.pharos.cluster", "naming-raft"),
                    new Topic("com.alipay.sofa.jraft", "alipay-jraft"),
                    new Topic("dev.pharos.server.api.grpc", "remote"));

    private final Function<String, RollingFileAppender<ILoggingEvent>> open;
    private final Map<String, RollingFileAppender<ILoggingEvent>> files = new HashMap<>();

    private record Topic(String loggers, String file) {}

    TopicAppender(
            LoggerContext context, Function<String, RollingFileAppender<ILoggingEvent>> open) {
        setContext(context);
        setName("topics");
        this.open = open;
    }

    /** Writes a line. Logback calls this from only one thread at a time. */
    @Override
    protected void append(ILoggingEvent event) {
        files.computeIfAbsent(fileOf(event.getLoggerName()), open).doAppend(event);
    }

    @Override
    public synchronized void stop() {
        super.stop();
        files.values().forEach(RollingFileAppender::stop);
    }

    /**
     * Returns the loggers that write to a file. The list is empty if the file belongs to no topic.
     */
    static List<String> loggersOf(String file) {
        return TOPICS.stream()
                .filter(topic -> topic.file().equals(file))
                .map(Topic::loggers)
                .toList();
    }

    static String fileOf(String logger) {
        return TOPICS.stream()
                .filter(topic -> logger.startsWith(topic.loggers()))
                .findFirst()
                .map(Topic::file)
                .orElse(OTHERS);
    }
}
