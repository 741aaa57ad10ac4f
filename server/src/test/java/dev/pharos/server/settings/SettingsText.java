package dev.pharos.server.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Generates the documentation of settings and the sample file. */
final class SettingsText {
    private static final String HEAD =
            """
            # Settings

            A node needs no settings. These are the ones that operators usually change, in
            `conf/application.properties` or [another source](#sources). A database has
            [settings of its own](#database), and `JVM_XMX=2g` in the environment sets the heap.

            """;

    /** The settings that operators usually change. */
    private static final List<SettingKey<?>> COMMON =
            List.of(
                    SettingKeys.PORT,
                    SettingKeys.CONTEXT_PATH,
                    SettingKeys.ANNOUNCED_ADDRESS,
                    SettingKeys.STANDALONE,
                    SettingKeys.MEMBER_LIST,
                    SettingKeys.CLUSTER_SECRET,
                    SettingKeys.AUTH_CLIENTS,
                    SettingKeys.TOKEN_KEY,
                    SettingKeys.HTTP_CERTIFICATE,
                    SettingKeys.GRPC_TLS,
                    SettingKeys.HISTORY_RETENTION,
                    SettingKeys.LOGS_FOLDER);

    private static final String SOURCES =
            """

            The tables below have all settings, most of them for tuning. They are generated from
            `dev.pharos.server.settings.SettingKeys`.

            A setting that is marked *equal* must have the same value on all members of a cluster.
            The members [compare these settings](cluster.md#members-must-agree), and report a
            difference as a finding. The finding is *urgent* if the setting controls access.

            ## Sources
            A node reads settings from these sources; later ones override earlier ones:

            1. the defaults below,
            2. `conf/application.properties` in the home folder (the unpacked distribution or the
               folder of `--home` for `bin/startup.sh`, the repository for `./pharos`), or the
               file of `--conf`; then `init.d/custom.properties` in the home folder, if it exists,
               as in the container image of Nacos,
            3. environment variables, in capitals and with `_` for `.` and `-`, such as
               `SERVER_PORT`,
            4. `-Dkey=value` of the JVM (in `JAVA_OPT`, `JAVA_OPT_EXT` or `PHAROS_JAVA_OPTS`),
            5. the command line: `--set key=value` or `-Dkey=value`; also `--port` and `--data`.

            Case, `-` and `_` in a name make no difference. A value may contain `${NAME:default}`
            with the name of an environment variable or another setting. An empty value is
            ignored, except where the table gives it a meaning. `on`, `yes` and `1` mean true,
            `off`, `no` and `0` mean false.

            `pharos settings` prints the settings that a node would start with, with file and line
            of each, and the entries that it ignores. It accepts the flags of the start.

            A file may be in UTF-8, UTF-16 or GBK, with or without a byte-order mark, and may
            contain the `：` and `＝` of a Chinese input method. A backslash starts an escape, so
            write paths with `/`.

            A node does not start, and prints one line with the reason, if it finds
            - an invalid value,
            - an unresolved `${NAME}` in the value of a setting below,
            - an unknown setting that begins with `pharos.`,
            - an environment variable that begins with `PHAROS_` and resembles a setting,
            - an unknown name on the command line that resembles a setting.

            Other unknown names in a file, on the command line or beginning with `PHAROS_`, and
            settings of Nacos without effect here, are reported once in the log. All other
            environment variables and JVM properties are ignored. An unknown name that looks like a
            setting of the database or of logins is also the finding `setting-unknown`.

            Nacos 3.3 has renamed the keys of the [database](#database) and of
            [logins](#other-names). The new names begin with `nacos.plugin.`. If both names are set,
            the new one wins, whichever source it is in.
            """;

    private static final String DATABASE =
            """

            ## Database
            Configurations, their history and namespaces are in the data folder, or in MySQL or
            MariaDB. The settings are those of Nacos; numbers begin with 0.

            | key | description |
            |---|---|
            | `spring.sql.init.platform`, `spring.datasource.platform` | `mysql` chooses the \
            database. Without it, `db.num` and `db.url.0` choose it in a cluster, unless \
            `bin/startup.sh` has the flag `-p embedded`. `derby` chooses the data folder; any \
            other value stops the start, unless the data folder has configurations. |
            | `db.num` | Number of addresses, 1 to 9. Of several addresses of one database the \
            next is used when one fails. |
            | `db.url.N` | Address, such as \
            `jdbc:mysql://127.0.0.1:3306/nacos?connectTimeout=1000&socketTimeout=3000`. \
            Parameters of MySQL's driver are accepted; the log names those without a meaning. |
            | `db.user`, `db.password` | Account for all addresses; `db.user.N` and \
            `db.password.N` for one. |
            | `db.pool.config.NAME` | Property of the connection pool (HikariCP), with which \
            former versions of configurations are read. Case and dashes do not count; the log \
            names unknown properties. |

            Nacos 3.3 calls the platform `nacos.plugin.datasource-dialect.type`, and puts
            `nacos.plugin.datasource.` before each `db.` key. These names work too.

            `db.url[0]` is the same as `db.url.0`. Without that address, the variables of Nacos'
            container image [name the database](mysql.md#starting), and choose it:
            `MYSQL_SERVICE_HOST`, `_PORT` (3306), `_DB_NAME`, `_DB_PARAM`, `_USER` and `_PASSWORD`,
            or `MYSQL_MASTER_SERVICE_*` and `MYSQL_SLAVE_SERVICE_*` of older images;
            `MYSQL_DATABASE_NUM` and `DB_POOL_CONNECTION_TIMEOUT`.
            """;

    private static final String DATABASE_SAMPLE =
            """

            # ---- Database ----

            # Configurations in MySQL or MariaDB instead of the data folder. conf/mysql-schema.sql
            # creates the tables; those of a Nacos can be used as they are.
            #spring.sql.init.platform=mysql
            #db.num=1
            #db.url.0=jdbc:mysql://127.0.0.1:3306/nacos?connectTimeout=1000&socketTimeout=3000
            #db.user=nacos
            #db.password=
            """;

    private static final String OTHER_NAMES =
            """

            ## Other names
            These names of Nacos and of earlier releases are accepted too.

            | name | setting |
            |---|---|
            """;

    private static final String IMAGE =
            """

            ## The environment
            `bin/startup.sh` supports these variables of Nacos' container image: `MODE`,
            `JVM_XMS`, `JVM_XMX`, `JVM_XMN`, `JVM_MS`, `JVM_MMS`, `CUSTOM_NACOS_MEMORY`,
            `NACOS_DEBUG`, `NACOS_SERVERS` and `MEMBER_LIST` (the nodes of a cluster, in place of
            `conf/cluster.conf`), `JAVA_OPT`, `JAVA_OPTS`, `JAVA_OPT_EXT`, `JAVA_HOME`. All
            settings above can be set as variables, also by their other names:
            `NACOS_APPLICATION_PORT`, `NACOS_SERVER_IP`, `TOMCAT_ACCESSLOG_ENABLED`. Variables
            with these prefixes have no effect yet, and are reported once in the log:\
            """;

    private static final String SAMPLE_HEAD =
            """
            # Settings of a node with their defaults. Remove the '#' to change one.
            # Generated; docs/settings.md describes the other places where settings can be made.
            # A file of Nacos can be used unchanged: the log lists the settings without effect here.
            """;

    private static final int WIDTH = 100;

    private SettingsText() {}

    /** Returns {@code docs/settings.md}. */
    static String document() {
        StringBuilder text = new StringBuilder(HEAD);
        text.append(table(COMMON)).append(SOURCES);
        for (SettingGroup group : SettingKeys.groups()) {
            text.append("\n## ").append(group.title()).append('\n').append(table(group.keys()));
        }
        text.append(DATABASE);
        text.append(OTHER_NAMES);
        TreeMap<String, String> otherNames = new TreeMap<>();
        for (SettingKey<?> key : SettingKeys.all()) {
            key.otherNames().forEach(name -> otherNames.put(name, key.name()));
        }
        otherNames.forEach((name, key) -> text.append("| `" + name + "` | `" + key + "` |\n"));
        text.append(IMAGE);
        text.append(" `").append(String.join("`, `", SettingNames.IMAGE)).append("`.\n");
        return text.toString();
    }

    private static String table(List<SettingKey<?>> keys) {
        StringBuilder text =
                new StringBuilder(
"""
| key | default | accepted | in a cluster | description |
|---|---|---|---|---|
""");
        for (SettingKey<?> key : keys) {
            String standard = key.formattedDefault();
            text.append("| `").append(key.name()).append("` | ");
            text.append(standard.isEmpty() ? "(empty)" : "`" + standard + "`").append(" | ");
            text.append(key.type().bound()).append(" | ").append(mark(key)).append(" | ");
            text.append(key.description()).append(" |\n");
        }
        return text.toString();
    }

    private static String mark(SettingKey<?> key) {
        return switch (key.agreement()) {
            case FREE -> "";
            case EQUAL, HANDSHAKE -> "equal";
            case GUARD -> "equal, urgent";
        };
    }

    /** Returns {@code conf/application.properties}. */
    static String sample() {
        StringBuilder text = new StringBuilder(SAMPLE_HEAD);
        for (SettingGroup group : SettingKeys.groups()) {
            text.append("\n# ---- ").append(group.title()).append(" ----\n");
            for (SettingKey<?> key : group.keys()) {
                text.append('\n');
                for (String line :
                        wrapped(key.description() + " Expected: " + key.type().bound() + ".")) {
                    text.append("# ").append(line).append('\n');
                }
                text.append('#').append(key.name()).append('=');
                text.append(key.formattedDefault()).append('\n');
            }
        }
        text.append(DATABASE_SAMPLE);
        return text.toString();
    }

    private static List<String> wrapped(String text) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ", -1)) {
            if (!line.isEmpty() && line.length() + word.length() + 1 > WIDTH) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
