package dev.pharos.server.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.DatabaseUrls;
import dev.pharos.server.storage.StorageSettings.Database;
import dev.pharos.server.text.LookalikeCharacters;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the settings of an external database, under Nacos' names. They are not declared in {@link
 * SettingKeys}, because their names contain numbers, as in {@code db.url.0}.
 *
 * <p>Nacos 3.3 renamed these settings. The new name always wins over the old name, whatever the
 * priority of their sources.
 */
final class DatabaseKeys {
    private static final String MYSQL = "mysql";
    private static final String POSTGRESQL = "postgresql";
    private static final String POSTGRESQL_URL = "jdbc:postgresql:";

    /** The names that Nacos and its plugins use for PostgreSQL. */
    private static final List<String> POSTGRESQL_NAMES = List.of(POSTGRESQL, "postgres", "pgsql");

    private static final String COUNT = "db.num";
    private static final String URL = "db.url.";
    private static final String USER = "db.user";
    private static final String PASSWORD = "db.password";
    private static final String POOL = "db.pool.config.";
    private static final String USUAL_PLATFORM = "spring.sql.init.platform";
    private static final String DIALECT = "nacos.plugin.datasource-dialect.type";

    /**
     * The settings that select the type of database. If several are set, the first in this list
     * wins.
     */
    private static final List<String> PLATFORM =
            List.of(DIALECT, USUAL_PLATFORM, "spring.datasource.platform");

    /**
     * The prefix that Nacos 3.3 puts before the names of the {@code db.} settings (see the class
     * {@code DatasourceConfigResolver} in Nacos).
     */
    private static final String RENAMED = "nacos.plugin.datasource.";

    private static final Pattern KNOWN =
            Pattern.compile("db\\.(num|(url|user|password)(\\.[0-9]+)?|pool\\.config\\..+)");
    private static final String EMBEDDED = "embeddedstorage";
    private static final Phrase NO_OTHER = new Phrase("; Pharos does not support other databases");
    private static final Phrase MISSING = Phrase.inContext("setting", "missing");
    private static final Phrase NEEDED_BY_IMAGE =
            new Phrase(
                    "a value, because other MYSQL_* environment variables are set and tell the node"
                            + " to use a database");

    /** The values of {@code spring.sql.init.platform} that mean Nacos' embedded storage. */
    private static final List<String> BUILT_IN = List.of("derby", "embedded");

    /**
     * Compares the names of connection pool properties as Spring does, ignoring case and
     * separators.
     */
    private static final Comparator<String> POOL_NAMES =
            Comparator.comparing(name -> name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT));

    /** The values from all sources. The keys are in lower case, with dots as separators. */
    private final Map<String, String> all = new TreeMap<>();

    private final Map<String, String> pool = new TreeMap<>(POOL_NAMES);
    private final ImageDatabase image;
    private final List<Phrase> notes;

    /** Reads the sources. Warnings for the log are later added to {@code notes}. */
    DatabaseKeys(List<SettingSource> sources, Placeholders placeholders, List<Phrase> notes) {
        this.image = new ImageDatabase(sources);
        this.notes = notes;
        Map<String, String> renamedPool = new TreeMap<>(POOL_NAMES);
        for (SettingSource source : sources) {
            for (SettingSource.Entry entry : source.entries()) {
                String name = plain(entry.name());
                String value = placeholders.fill(entry.value()).strip();
                // Older Nacos container images set the database platform to two quote
                // characters ("") by default. That value counts as empty.
                boolean isEmpty =
                        value.isEmpty() || (PLATFORM.contains(name) && value.equals("\"\""));
                if (name.startsWith(POOL)) {
                    pool.put(entry.name().substring(POOL.length()), value);
                } else if (name.startsWith(RENAMED + POOL)) {
                    renamedPool.put(entry.name().substring((RENAMED + POOL).length()), value);
                } else if (!isEmpty && isNamed(name)) {
                    all.put(isStorageChoice(name) ? EMBEDDED : name, value);
                }
            }
        }
        pool.putAll(renamedPool);
    }

    private String value(String name) {
        return first(RENAMED + name, name);
    }

    private String url(int number) {
        return number == 0
                ? first(RENAMED + URL + 0, RENAMED + "db.url", URL + 0)
                : value(URL + number);
    }

    private String first(String... names) {
        return Stream.of(names).map(all::get).filter(Objects::nonNull).findFirst().orElse("");
    }

    /**
     * Returns the user or the password for the database URL with this number, such as {@code
     * db.user.1}. If that is not set, falls back to the setting that all URLs share.
     */
    private String value(String name, int number) {
        String own = name + "." + number;
        return first(RENAMED + own, RENAMED + name, RENAMED + name + ".0", own, name, name + ".0");
    }

    /** Returns whether this is the name of a database setting. */
    static boolean isNamed(String written) {
        String name = plain(written);
        return (KNOWN.matcher(olderName(name)).matches() && !name.equals("db.url"))
                || PLATFORM.contains(name)
                || isStorageChoice(written)
                || ImageDatabase.isVariable(written);
    }

    /**
     * Returns whether {@code written} and {@code other} are the old and the new name of the same
     * setting. Nacos 3.3 introduced the new names.
     */
    static boolean isOverriddenBy(String written, String other) {
        return !SettingNames.isRenamed(written)
                && SettingNames.isRenamed(other)
                && (PLATFORM.contains(plain(written))
                        ? plain(other).equals(DIALECT)
                        : plain(other).equals(RENAMED + plain(written)));
    }

    private static String olderName(String name) {
        return name.startsWith(RENAMED) ? name.substring(RENAMED.length()) : name;
    }

    /**
     * Returns whether this is the setting {@code embeddedStorage}, which chooses between the data
     * folder and a database.
     */
    static boolean isStorageChoice(String written) {
        return plain(written).replace(".", "").equals(EMBEDDED);
    }

    /**
     * Returns whether this setting takes effect when the node uses a database. The variables of
     * Nacos' container image have no effect if {@code db.url.0} is set.
     */
    boolean isRead(String written) {
        return isNamed(written) && (!ImageDatabase.isVariable(written) || url(0).isEmpty());
    }

    private static String plain(String written) {
        return written.toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace('[', '.')
                .replace("]", "")
                .replaceFirst("^nacos.plugin.datasource.?dialect.type$", DIALECT);
    }

    /**
     * Determines whether the configurations are stored in a database or in the data folder.
     *
     * <p>If the settings name a platform, such as {@code mysql}, or ask for embedded storage, that
     * choice is used. Otherwise a database is used in two cases:
     *
     * <ul>
     *   <li>The database variables of Nacos' container image are set.
     *   <li>The node is in a cluster, and both {@code db.num} and a database URL are set.
     * </ul>
     *
     * @throws SettingException if a setting of the selected database is missing or invalid
     */
    StoreChoice choose(boolean isStandalone) throws SettingException {
        Optional<String> named =
                PLATFORM.stream().filter(name -> !value(name).isEmpty()).findFirst();
        String platform = named.map(this::value).orElse("").toLowerCase(Locale.ROOT);
        if (POSTGRESQL_NAMES.contains(platform) && !url(0).startsWith(POSTGRESQL_URL)) {
            return new StoreChoice.Unusable(
                    URL + 0,
                    url(0).isEmpty() ? MISSING : scheme(url(0)),
                    new Phrase(
                                    "an address such as {prefix}//127.0.0.1:5432/nacos, because"
                                            + " {setting} is {platform}")
                            .with("prefix", POSTGRESQL_URL)
                            .with("setting", named.orElseThrow())
                            .with("platform", platform));
        }
        if (platform.equals(MYSQL) || POSTGRESQL_NAMES.contains(platform)) {
            return new StoreChoice.Chosen(settings());
        }
        if (named.isPresent() && !BUILT_IN.contains(platform)) {
            return new StoreChoice.Unusable(
                    named.get(),
                    Phrase.of(LookalikeCharacters.visible(value(named.get()))),
                    new Phrase(
                                    "mysql to use MySQL or MariaDB, postgresql to use PostgreSQL,"
                                            + " or derby to use the data folder")
                            .plus(NO_OTHER));
        }
        return named.isPresent() || List.of("true", "embedded").contains(value(EMBEDDED))
                ? new StoreChoice.DataFolder(true)
                : withoutPlatform(isStandalone);
    }

    private StoreChoice withoutPlatform(boolean isStandalone) throws SettingException {
        String url = url(0);
        // Ignores a URL with unresolved placeholders. The settings file of Nacos' container image
        // has such a URL.
        boolean hasUrl = !url.isEmpty() && Placeholders.in(url).findFirst().isEmpty();
        if (hasUrl && !isStandalone && !value(COUNT).isEmpty()) {
            return new StoreChoice.Chosen(settings());
        }
        if (image.isMeant()) {
            return image.missing().isPresent()
                    ? new StoreChoice.Unusable(image.missing().get(), MISSING, NEEDED_BY_IMAGE)
                    : new StoreChoice.Implied(settings(), image.hostVariable());
        }
        if (hasUrl && !url.matches("(?is)jdbc:(mysql|mariadb|postgresql|derby):.*")) {

            return new StoreChoice.Unusable(
                    URL + 0,
                    scheme(url),
                    new Phrase("an address that begins with jdbc:mysql: or jdbc:postgresql:")
                            .plus(NO_OTHER));
        }
        if (hasUrl && !isStandalone) {
            return new StoreChoice.Unusable(
                    COUNT, MISSING, new Phrase("1, because db.url.0 names a database"));
        }
        if (hasUrl) {
            notes.add(
                    new Phrase(
                                    "db.url.0 is not used: a standalone node keeps its"
                                            + " configurations in the data folder, unless"
                                            + " {setting}={platform} is set")
                            .with("setting", USUAL_PLATFORM)
                            .with("platform", url.startsWith(POSTGRESQL_URL) ? POSTGRESQL : MYSQL));
        }
        return new StoreChoice.DataFolder(false);
    }

    private static Phrase scheme(String url) {
        return Phrase.of(DatabaseUrls.scheme(url));
    }

    private DatabaseSettings settings() throws SettingException {
        if (url(0).isEmpty() && image.isMeant()) {
            return ofImage();
        }
        int count = count();
        List<Database> addresses = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            addresses.add(address(number));
        }
        for (String name : all.keySet()) {
            String older = olderName(name);
            if (older.matches("db[.]url[.][0-9]{1,9}")
                    && Integer.parseInt(older.substring(URL.length())) >= count) {
                notes.add(
                        new Phrase("{name} is not used, because {setting} is {count}")
                                .with("name", name)
                                .with("setting", COUNT)
                                .with("count", count));
            }
        }
        return new DatabaseSettings(addresses, pool);
    }

    /**
     * Builds the database settings from the environment variables of Nacos' container image. If the
     * {@code db.} settings also give a user, a password or pool properties, those values win.
     */
    private DatabaseSettings ofImage() throws SettingException {
        if (image.missing().isPresent()) {
            throw new SettingException(image.missing().get(), MISSING, NEEDED_BY_IMAGE);
        }
        for (String url : image.urls()) {
            refuseMisplacedPassword("MYSQL_SERVICE_DB_NAME, MYSQL_SERVICE_DB_PARAM", url);
        }
        String user = value(USER, 0).isEmpty() ? image.user() : value(USER, 0);
        String password = value(PASSWORD, 0).isEmpty() ? image.password() : value(PASSWORD, 0);
        Map<String, String> merged = new TreeMap<>(POOL_NAMES);
        image.poolTimeout().ifPresent(timeout -> merged.put("connectionTimeout", timeout));
        merged.putAll(pool);
        return new DatabaseSettings(
                image.urls().stream().map(url -> new Database(url, user, password)).toList(),
                merged);
    }

    private static void refuseMisplacedPassword(String name, String url) throws SettingException {
        if (DatabaseUrls.hasMisplacedPassword(url)) {
            throw new SettingException(
                    name,
                    scheme(url),
                    new Phrase(
                            "an address without a password. Remove password= or pwd=, and set"
                                    + " db.password instead"));
        }
    }

    private int count() throws SettingException {
        String text = value(COUNT);
        if (text.isEmpty()) {
            return 1;
        }
        if (!text.matches("[1-9]")) {
            throw new SettingException(
                    COUNT, text, new Phrase("the number of database addresses, 1 to 9"));
        }
        return Integer.parseInt(text);
    }

    private Database address(int number) throws SettingException {
        String name = URL + number;
        boolean isPostgresql = url(0).startsWith(POSTGRESQL_URL);
        String url = url(number);
        if (url.isEmpty() || Placeholders.in(url).findFirst().isPresent()) {
            String example =
                    isPostgresql
                            ? "jdbc:postgresql://127.0.0.1:5432/nacos"
                            : "jdbc:mysql://127.0.0.1:3306/nacos";
            throw new SettingException(
                    name,
                    url.isEmpty() ? MISSING : DatabaseUrls.masked(url),
                    new Phrase("the address of the database, such as {example}")
                            .with("example", example));
        }
        if (DatabaseUrls.hasLogin(url)) {
            throw new SettingException(
                    name,
                    scheme(url),
                    new Phrase(
                            "an address without user:password@ before the host. Set db.user and"
                                    + " db.password instead"));
        }
        refuseMisplacedPassword(name, url);
        if (url.startsWith(POSTGRESQL_URL) != isPostgresql) {
            throw new SettingException(
                    name, scheme(url), new Phrase("the same kind of database as in db.url.0"));
        }
        return new Database(
                isPostgresql ? withSchema(url) : url, value(USER, number), value(PASSWORD, number));
    }

    /**
     * Adds the schema of the connection pool to a URL. In Nacos, that schema applies to all
     * connections.
     */
    private String withSchema(String url) {
        String schema = pool.getOrDefault("schema", "");
        return schema.isEmpty()
                ? url
                : url
                        + (url.contains("?") ? "&" : "?")
                        + "currentSchema="
                        + URLEncoder.encode('"' + schema + '"', StandardCharsets.UTF_8);
    }
}
