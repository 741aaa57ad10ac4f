<!-- Tests make things fail on purpose: what is logged of that goes to a file, not to the terminal. -->
<configuration>
    <appender name="file" class="ch.qos.logback.core.FileAppender">
        <file>target/test.log</file>
        <append>false</append>
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} %msg%n</pattern>
        </encoder>
    </appender>
    <!-- tests cut tails by the hundred -->
    <logger name="dev.pharos.server.cluster.raft.storage" level="ERROR" />
    <root level="WARN">
        <appender-ref ref="file" />
    </root>
</configuration>
