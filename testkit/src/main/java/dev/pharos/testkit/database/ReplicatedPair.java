package dev.pharos.testkit.database;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;

/**
 * A primary with Nacos' tables and the account {@link NacosDatabase#OPERATOR}, and its replica. A
 * MariaDB replica accepts writes, because that is the default.
 */
public record ReplicatedPair(DatabaseServer first, DatabaseServer second) implements AutoCloseable {
    public static ReplicatedPair start(DatabaseKind kind, Path folder) {
        if (kind == DatabaseKind.POSTGRESQL) {
            PostgreSql first = PostgreSql.start(folder.resolve("first"));
            fill(first);
            return new ReplicatedPair(first, first.startReplica(folder.resolve("second")));
        }
        MariaDb first = MariaDb.start(folder.resolve("first"), "--log-bin", "--server-id=1");
        MariaDb second = MariaDb.start(folder.resolve("second"), "--log-bin", "--server-id=2");
        second.replicateFrom(first, first.logPosition());
        fill(first);
        first.run("GRANT " + first.replicationPrivilege() + " ON *.* TO operator");
        String grants = "SHOW GRANTS FOR operator";
        await("the replica")
                .ignoreExceptions()
                .until(() -> second.rows("", grants), first.rows("", grants)::equals);
        return new ReplicatedPair(first, second);
    }

    private static void fill(DatabaseServer server) {
        NacosDatabase.create(server);
        NacosDatabase.createOperator(server);
    }

    /** Waits until the replica has the newest revision of the primary. */
    public void awaitCopied() {
        String state = "SELECT id, revision FROM pharos_state ORDER BY id";
        List<List<String>> wanted = first.rows("nacos", state);
        await("replication")
                .ignoreExceptions()
                .until(() -> second.rows("nacos", state), wanted::equals);
    }

    @Override
    public void close() {
        first.close();
        second.close();
    }
}
