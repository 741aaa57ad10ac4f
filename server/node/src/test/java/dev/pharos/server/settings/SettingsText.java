package dev.pharos.server.settings;

import dev.pharos.server.settings.SettingGroup.Declaration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates the documentation of settings and the sample file. */
final class SettingsText {
    private static final String HEAD =
            """
            # Settings

            A node runs without any settings. Most people need only the common settings, and
            perhaps the [database settings](#database). All other settings are
            [rarely needed](#rarely-needed-settings). Put your settings in
            `conf/application.properties` or in [another source](#sources). To set the heap size,
            use an environment variable such as `JVM_XMX=2g`.

            A setting that is marked *equal* must have the same value on all members of a cluster.
            The members [compare these settings](cluster.md#members-must-agree), and report a
            difference as a finding. The finding is *urgent* if the setting controls access.

            ## Common settings
            """;

    /**
     * The settings that most people need. The README and the page on installing name them, and all
     * other settings are listed as rarely needed.
     */
    static final List<SettingKey<?>> COMMON =
            List.of(
                    SettingKeys.PORT,
                    SettingKeys.ANNOUNCED_ADDRESS,
                    SettingKeys.AUTH_CLIENTS,
                    SettingKeys.CLUSTER_SECRET,
                    SettingKeys.HISTORY_RETENTION);

    private static final String RARELY_NEEDED =
            """

            ## Rarely needed settings
            You need these settings only to tune a node, or to set up a feature such as TLS or LDAP.
            The tables are generated from the declarations in `SettingKeys`.
            """;

    private static final String SOURCES =
            """

            ## Sources
            A node reads its settings from the following sources. A later source overrides an
            earlier source.

            1. The node starts with the default values on this page.
            2. It reads `conf/application.properties` in its home folder, or the file that you give
               with `--conf`.
            3. It reads `init.d/custom.properties` in its home folder, if that file exists. The
               Nacos container image uses the same file.
            4. It reads environment variables, such as `SERVER_PORT`. Write the key in capital
               letters, and replace `.` and `-` with `_`.
            5. It reads JVM options of the form `-Dkey=value`. Put them in `JAVA_OPT`,
               `JAVA_OPT_EXT` or `PHAROS_JAVA_OPTS`.
            6. It reads the flags `--set key=value`, `-Dkey=value`, `--port` and `--data`.

            For `bin/startup.sh`, the home folder is the unpacked archive, unless you use `--home`.
            For `./pharos`, the home folder is the repository.

            `pharos settings` prints the settings that a node would start with. It shows the file
            and line of each setting, and it lists the ignored entries. It accepts the same flags
            as the start command.

            ### Write keys and values
            Pharos ignores case, `-` and `_` when it compares keys. A value may contain
            `${NAME:default}`, where `NAME` is an environment variable or another setting. An empty
            value is ignored, unless the description of the setting gives it a meaning. The values
            `on`, `yes` and `1` mean true. The values `off`, `no` and `0` mean false.

            A settings file is in UTF-8, or in UTF-16 with a byte-order mark. Its comments may have
            any encoding. The file
            may contain the full-width characters `：` and `＝` of a Chinese input method. A
            backslash starts an escape sequence, so write paths with `/`.

            Nacos 3.3 has renamed the keys for the [database](#database) and for
            [logins](#other-names). The new keys begin with `nacos.plugin.`. If both the old key
            and the new key are set, the new key wins, regardless of its source.

            ### A setting is refused or ignored
            A node refuses to start, and prints the reason in one line, in these cases:

            - A value is invalid.
            - The value of a known setting contains a `${NAME}` that cannot be resolved.
            - Pharos does not know a key that begins with `pharos.`.
            - An environment variable begins with `PHAROS_` and looks like a misspelt setting.
            - A key on the command line looks like a misspelt setting.

            The node logs a message for other unknown keys in a file or on the command line, and
            for other unknown `PHAROS_` variables. It also logs the Nacos settings that have no
            effect in Pharos. It silently ignores all other environment variables and JVM
            properties. If an unknown key looks like a database or login setting, the node also
            reports the finding `setting-unknown`.
            """;

    private static final String DATABASE =
            """

            ## Database
            Pharos stores configurations, their history and namespaces in the data folder, or in
            MySQL, MariaDB or PostgreSQL. The database settings are the same as in Nacos.
            The number `N` in a
            key starts at 0.

            | key | description |
            |---|---|
            | `spring.sql.init.platform`, `spring.datasource.platform` | The values `mysql` and \
            `postgresql` (or `pgsql`) select \
            the database, and `derby` selects the data folder. With any other value, the node \
            starts only if its data folder contains configurations. If no platform is set, a \
            cluster member uses the database when `db.num` and `db.url.0` are set. The flag \
            `-p embedded` of `bin/startup.sh` prevents that. |
            | `db.num` | This is the number of database addresses, from 1 to 9. If one address \
            fails, the node uses the next address. |
            | `db.url.N` | This is a database address, such as \
            `jdbc:mysql://127.0.0.1:3306/nacos?connectTimeout=1000&socketTimeout=3000`. You can \
            use the parameters of MySQL's driver. PostgreSQL has \
            [its own URLs](database.md). The log lists the parameters that have no \
            effect. |
            | `db.user`, `db.password` | This account is used for all addresses. To use another \
            account for one address, set `db.user.N` and `db.password.N`. |
            | `db.pool.config.NAME` | This key sets a property of the HikariCP connection pool. \
            The node uses the pool only to read old versions of configurations. Case and dashes in \
            `NAME` are ignored. The log lists unknown properties. |

            In Nacos 3.3, the key for the platform is `nacos.plugin.datasource-dialect.type`, and
            each `db.` key has the prefix `nacos.plugin.datasource.`. Pharos accepts these keys
            too. You can also write `db.url[0]` instead of `db.url.0`.

            If `db.url.0` is not set, the variables of the Nacos container image
            [configure and select the database](../mysql.md#set-up-the-database):

            - `MYSQL_SERVICE_HOST`, `_PORT` (3306), `_DB_NAME`, `_DB_PARAM`, `_USER` and `_PASSWORD`
            - `MYSQL_MASTER_SERVICE_*` and `MYSQL_SLAVE_SERVICE_*`, from older images
            - `MYSQL_DATABASE_NUM` and `DB_POOL_CONNECTION_TIMEOUT`
            """;

    private static final String DATABASE_SAMPLE =
            """

            # ---- Database ----

            # These settings store configurations in MySQL instead of the data folder.
            # For PostgreSQL, use the platform postgresql and a jdbc:postgresql:// URL.
            # The schema files in this folder create the tables. Existing Nacos tables work too.
            #spring.sql.init.platform=mysql
            #db.num=1
            #db.url.0=jdbc:mysql://127.0.0.1:3306/nacos?connectTimeout=1000&socketTimeout=3000
            #db.user=nacos
            #db.password=
            """;

    private static final String OTHER_NAMES =
            """

            ## Other names
            Pharos also accepts these keys from Nacos and from earlier Pharos releases.

            | name | setting |
            |---|---|
            """;

    private static final String IMAGE =
            """

            ## The environment
            `bin/startup.sh` supports these variables of the Nacos container image: `MODE`,
            `JVM_XMS`, `JVM_XMX`, `JVM_XMN`, `JVM_MS`, `JVM_MMS`, `CUSTOM_NACOS_MEMORY`,
            `NACOS_DEBUG`, `JAVA_OPT`, `JAVA_OPTS`, `JAVA_OPT_EXT` and `JAVA_HOME`. You can list
            the nodes of a cluster in `NACOS_SERVERS` or `MEMBER_LIST` instead of in
            `conf/cluster.conf`. The variables of Nacos' Helm chart also give a node list and
            [open the console port](../takeover.md#use-the-helm-chart-of-nacos).

            You can set every setting on this page as an environment variable. The other names of a
            setting work too, such as `NACOS_APPLICATION_PORT`, `NACOS_SERVER_IP` and
            `TOMCAT_ACCESSLOG_ENABLED`.

            Other variables with the following prefixes have no effect, and the node logs them:\
            """;

    private static final String SAMPLE_HEAD =
            """
            # Settings of a node with their defaults. Remove the '#' to change one.
            # Generated; docs/reference/settings.md describes other ways to set them.
            # A file of Nacos can be used unchanged: the log lists the settings without effect here.
            """;

    private static final int WIDTH = 100;
    private static final Map<Integer, String> HEAP_PARTS =
            Map.of(4, "a quarter", 5, "a fifth", 6, "a sixth", 8, "an eighth", 10, "a tenth");

    private SettingsText() {}

    /** Returns {@code docs/reference/settings.md}. */
    static String document() {
        StringBuilder text = new StringBuilder(HEAD);
        text.append(table(COMMON.stream().map(SettingsText::declarationOf).toList()))
                .append(DATABASE)
                .append(SOURCES)
                .append(RARELY_NEEDED);
        for (SettingGroup group : SettingKeys.GROUPS) {
            List<Declaration> rare =
                    group.declarations().stream()
                            .filter(one -> !COMMON.contains(one.key()))
                            .toList();
            text.append("\n### ").append(group.title()).append('\n').append(table(rare));
        }
        text.append(OTHER_NAMES);
        TreeMap<String, String> otherNames = new TreeMap<>();
        for (Declaration one : SettingKeys.declarations()) {
            one.otherNames().forEach(name -> otherNames.put(name, one.key().name()));
        }
        otherNames.forEach((name, key) -> text.append("| `" + name + "` | `" + key + "` |\n"));
        text.append(IMAGE);
        text.append(" `").append(String.join("`, `", SettingNames.IMAGE)).append("`.\n");
        return text.toString();
    }

    private static Declaration declarationOf(SettingKey<?> key) {
        return SettingKeys.declarations().stream()
                .filter(one -> one.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    private static String description(Declaration one) {
        int divisor = one.key().heapDivisor();
        return divisor == 0
                ? one.description()
                : one.description().formatted(HEAP_PARTS.get(divisor));
    }

    private static String table(List<Declaration> declarations) {
        StringBuilder text =
                new StringBuilder(
"""
| key | default | accepted | in a cluster | description |
|---|---|---|---|---|
""");
        for (Declaration one : declarations) {
            SettingKey<?> key = one.key();
            String standard = key.formattedDefault();
            text.append("| `").append(key.name()).append("` | ");
            text.append(standard.isEmpty() ? "(empty)" : "`" + standard + "`").append(" | ");
            text.append(key.bound()).append(" | ").append(mark(one)).append(" | ");
            text.append(description(one)).append(" |\n");
        }
        return text.toString();
    }

    private static String mark(Declaration one) {
        return switch (one.agreement()) {
            case FREE -> "";
            case EQUAL, HANDSHAKE -> "equal";
            case GUARD -> "equal, urgent";
        };
    }

    /** Returns {@code conf/application.properties}. */
    static String sample() {
        StringBuilder text = new StringBuilder(SAMPLE_HEAD);
        for (SettingGroup group : SettingKeys.GROUPS) {
            text.append("\n# ---- ").append(group.title()).append(" ----\n");
            for (Declaration one : group.declarations()) {
                SettingKey<?> key = one.key();
                text.append('\n');
                for (String line : wrapped(description(one) + " Expected: " + key.bound() + ".")) {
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
