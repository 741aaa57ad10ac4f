package dev.pharos.server.settings;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.text.LookalikeCharacters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Settings with the way in which they were loaded.
 *
 * @param settings values of all settings
 * @param givenSettings entries of all sources that concern this node, in the order in which they
 *     were read
 * @param notes warnings about requested features that are missing, one line each
 * @param ignored other entries without effect, in alphabetical order
 * @param suspicious those of {@code ignored} that look like settings of the database or of logins
 * @param store where the configurations are to be
 */
public record LoadedSettings(
        Settings settings,
        List<GivenSetting> givenSettings,
        List<String> notes,
        List<String> ignored,
        List<String> suspicious,
        StoreChoice store) {
    /**
     * System property with the folder that contains {@code conf}, {@code data} and {@code logs}. It
     * is read before the settings are loaded.
     */
    public static final String HOME = "nacos.home";

    private static final String OWN_PREFIX = "PHAROS_";

    private static final String NO_EFFECT = "has no effect";

    /** Environment variables for the start scripts and the command line. */
    private static final List<String> OF_SCRIPTS =
            List.of(
                    "PHAROS_DATA",
                    "PHAROS_JAVA_HOME",
                    "PHAROS_JAVA_OPTS",
                    "PHAROS_KEY_PASSWORD",
                    "PHAROS_PASSWORD",
                    "PHAROS_USER");

    /** Variables by which Kubernetes and Docker announce services, including any named pharos. */
    private static final Pattern OF_PLATFORM =
            Pattern.compile(
                    "\\w+_(SERVICE_HOST|SERVICE_PORT(_\\w+)?|NAME"
                            + "|PORT(_\\d+_(TCP|UDP|SCTP)(_\\w+)?)?)");

    public LoadedSettings {
        givenSettings = List.copyOf(givenSettings);
        notes = List.copyOf(notes);
        ignored = List.copyOf(ignored);
        suspicious = List.copyOf(suspicious);
    }

    /** Returns these with other settings and additional notes. */
    public LoadedSettings with(Settings changed, List<String> further) {
        List<String> all = new ArrayList<>(notes);
        all.addAll(further);
        return new LoadedSettings(changed, givenSettings, all, ignored, suspicious, store);
    }

    /** Returns these with another store. */
    public LoadedSettings with(StoreChoice other) {
        return new LoadedSettings(settings, givenSettings, notes, ignored, suspicious, other);
    }

    /** Returns the external database for configurations; absent: they are in the data folder. */
    public Optional<DatabaseSettings> database() {
        return store.database();
    }

    /** Entry with its source. */
    private record Found(SettingSource source, SettingSource.Entry entry) {
        String name() {
            return entry.name();
        }

        String place() {
            return source.place(entry);
        }

        GivenSetting overriddenBy(Found other, String key) {
            return GivenSetting.ignored(
                    key, source, entry, other.name() + " overrides it, " + other.place());
        }

        /**
         * In a file or on the command line an empty value is intended; a container's variable may
         * be empty by accident.
         */
        boolean isEmptyOnPurpose(SettingKey<?> key) {
            return key.type().acceptsEmpty() && source.kind() != SettingSource.Kind.ENVIRONMENT;
        }
    }

    /**
     * Loads the settings from several sources; later ones override earlier ones. Values may contain
     * {@code ${NAME:default}} with the name of any other entry.
     *
     * @throws SettingException for the first invalid value, unresolved placeholder or unknown
     *     {@code pharos.} name, and for settings that contradict each other
     */
    public static LoadedSettings of(List<SettingSource> sources) throws SettingException {
        SettingNames settingNames = new SettingNames();
        Map<SettingKey<?>, List<Found>> set = new LinkedHashMap<>();
        Map<String, String> raw = new TreeMap<>();
        TreeMap<String, Found> unknown = new TreeMap<>();
        for (SettingSource source : sources) {
            for (SettingSource.Entry entry : source.entries()) {
                raw.put(entry.name(), entry.value());
                if (isOfPlatform(entry.value(), source.kind())) {
                    continue;
                }
                Found found = new Found(source, entry);
                Optional<SettingKey<?>> key =
                        settingNames
                                .find(entry.name(), source.kind())
                                .filter(one -> !isDnTemplate(one, entry.value()));
                if (key.isPresent()) {
                    set.computeIfAbsent(key.get(), _ -> new ArrayList<>()).add(found);
                } else if (isNamed(settingNames, found)) {
                    unknown.put(entry.name(), found);
                }
            }
        }
        raw.values().stream()
                .flatMap(Placeholders::in)
                .forEach(unknown::remove); // used by a placeholder, so it has an effect
        Placeholders placeholders = new Placeholders(raw);
        TreeSet<String> ignored = new TreeSet<>(unknown.keySet());
        List<String> notes = new UnsupportedFeatures(placeholders).notes(ignored);
        ignored.stream()
                .filter(name -> name.startsWith(OWN_PREFIX))
                .map(LoadedSettings::unknownVariable)
                .forEach(notes::add);
        ignored.removeIf(name -> name.startsWith(OWN_PREFIX));
        for (String name : ignored) {
            settingNames
                    .intendedProtection(name)
                    .ifPresent(
                            key -> notes.add(name + " has no effect (did you mean " + key + "?)"));
        }
        List<GivenSetting> givenSettings = new ArrayList<>();
        Settings settings = values(set, placeholders, givenSettings);
        StoreChoice store =
                DatabaseSettings.choose(
                        sources, placeholders, settings.of(SettingKeys.STANDALONE), notes);
        Optional<DatabaseSettings> database = store.database();
        // Variables of the image are without effect beside an address in the settings.
        Predicate<String> isOfDatabase =
                name ->
                        database.isPresent()
                                && DatabaseSettings.isNamed(name)
                                && (!ImageDatabase.isVariable(name)
                                        || !DatabaseSettings.hasAddress(sources, placeholders));
        ignored.removeIf(isOfDatabase.or(DatabaseSettings::isStorageChoice));
        unknown.values()
                .forEach(
                        found ->
                                givenSettings.add(
                                        isOfDatabase.test(found.name())
                                                ? ofDatabase(found, unknown.values(), placeholders)
                                                : GivenSetting.ignored(
                                                        "",
                                                        found.source(),
                                                        found.entry(),
                                                        NO_EFFECT)));
        List<String> suspicious =
                ignored.stream()
                        .filter(
                                name ->
                                        SuspiciousNames.includes(
                                                name,
                                                placeholders.fill(raw.getOrDefault(name, ""))))
                        .toList();
        return new LoadedSettings(
                settings, givenSettings, notes, List.copyOf(ignored), suspicious, store);
    }

    private static GivenSetting ofDatabase(
            Found found, Collection<Found> all, Placeholders placeholders) {
        return all.stream()
                .filter(other -> DatabaseSettings.isOverriddenBy(found.name(), other.name()))
                .filter(other -> !placeholders.fill(other.entry().value()).isBlank())
                .findFirst()
                .map(other -> found.overriddenBy(other, found.name()))
                .orElseGet(() -> GivenSetting.ofDatabase(found.source(), found.entry()));
    }

    /**
     * Returns a finding for each unknown key that looks like a setting of the database or of
     * logins.
     */
    public List<Finding> findings() {
        return suspicious.stream().map(name -> FindingKind.SETTING_UNKNOWN.at(name)).toList();
    }

    /**
     * Returns whether a container platform set the variable. Kubernetes announces each service to
     * all containers: a service nacos-server becomes NACOS_SERVER_PORT=tcp://10.0.0.7:8848.
     */
    private static boolean isOfPlatform(String value, SettingSource.Kind kind) {
        return kind == SettingSource.Kind.ENVIRONMENT && value.startsWith("tcp://");
    }

    /**
     * Returns whether an entry is the {@code userdn} of Nacos' sample file. Nacos 2.5.1 does not
     * read it, and here it would override {@code userDn}.
     */
    private static boolean isDnTemplate(SettingKey<?> key, String value) {
        return key.equals(SettingKeys.LDAP_BIND_DN) && value.contains("{0}");
    }

    /** Returns whether an unknown name is meant for this node, so that it must be reported. */
    private static boolean isNamed(SettingNames settingNames, Found found) throws SettingException {
        String written = found.name();
        SettingSource.Kind kind = found.source().kind();
        if (written.equals("pharos.data")) {
            throw new SettingException(
                    "pharos.data: not a setting, "
                            + found.place()
                            + " (the data folder is only set with --data, or --home of"
                            + " startup.sh)");
        }
        if (written.equals(HOME) && kind == SettingSource.Kind.SYSTEM_PROPERTIES) {
            return false;
        }
        if (kind == SettingSource.Kind.ENVIRONMENT && written.startsWith(OWN_PREFIX)) {
            return isNamedVariable(settingNames, found);
        }
        boolean isOurs =
                switch (kind) {
                    case SYSTEM_PROPERTIES, FILE -> written.startsWith("pharos.");
                    case COMMAND_LINE ->
                            written.startsWith("pharos.")
                                    || settingNames.nearest(written).isPresent();
                    case ENVIRONMENT, SCRIPT -> false;
                };
        if (isOurs) {
            throw new SettingException(
                    written
                            + ": unknown setting, "
                            + found.place()
                            + settingNames
                                    .nearest(written)
                                    .map(near -> " (did you mean " + near + "?)")
                                    .orElse(" (docs/settings.md lists all settings)"));
        }
        return settingNames.isOfNacos(written, kind)
                || List.of(SettingSource.Kind.FILE, SettingSource.Kind.COMMAND_LINE).contains(kind);
    }

    /**
     * Returns whether a variable that begins with {@code PHAROS_} must be reported, as neither a
     * script nor a container platform uses it.
     */
    private static boolean isNamedVariable(SettingNames settingNames, Found found)
            throws SettingException {
        String written = found.name();
        if (OF_SCRIPTS.contains(written) || OF_PLATFORM.matcher(written).matches()) {
            return false;
        }
        Optional<String> near = settingNames.nearestVariable(written);
        if (near.isPresent()) {
            throw new SettingException(
                    written
                            + ": unknown variable, "
                            + found.place()
                            + " (did you mean "
                            + near.get()
                            + "?)");
        }
        return true;
    }

    private static String unknownVariable(String variable) {
        return variable
                + ": unknown variable in the environment (docs/settings.md lists all settings)";
    }

    private static Settings values(
            Map<SettingKey<?>, List<Found>> set,
            Placeholders placeholders,
            List<GivenSetting> givenSettings)
            throws SettingException {
        Settings settings = Settings.standard();
        for (var each : set.entrySet()) {
            SettingKey<?> key = each.getKey();
            Optional<Found> last = Optional.empty();
            // As in Nacos 3.3, its name wins over an older one in any source.
            List<Found> weakestFirst =
                    each.getValue().stream()
                            .sorted(Comparator.comparing(one -> SettingNames.isRenamed(one.name())))
                            .toList();
            for (Found found : weakestFirst.reversed()) {
                if (last.isPresent() && found.source().kind() == SettingSource.Kind.SCRIPT) {
                    continue; // defaults of the start scripts are meant to be overridden
                }
                if (last.isPresent()) {
                    givenSettings.add(found.overriddenBy(last.get(), key.name()));
                    continue;
                }
                String value = filled(key, found, placeholders);
                if (value.isEmpty() && !found.isEmptyOnPurpose(key)) {
                    String reason = "is empty";
                    givenSettings.add(
                            GivenSetting.ignored(
                                    key.name(), found.source(), found.entry(), reason));
                    continue;
                }
                settings = with(settings, key, value, found);
                givenSettings.add(
                        GivenSetting.effective(key, found.source(), found.entry(), settings));
                last = Optional.of(found);
            }
        }
        CrossChecks.require(settings);
        return settings;
    }

    private static Settings with(Settings settings, SettingKey<?> key, String value, Found found)
            throws SettingException {
        try {
            return settings.withText(key, value);
        } catch (IllegalArgumentException | ArithmeticException _) {
            throw new SettingException(
                    found.name()
                            + ": "
                            + key.masked(value)
                            + " (expected: "
                            + key.type().bound()
                            + "; set "
                            + found.place()
                            + ")");
        }
    }

    /** Returns the value without surrounding spaces and with its placeholders resolved. */
    private static String filled(SettingKey<?> key, Found found, Placeholders placeholders)
            throws SettingException {
        String value = placeholders.fill(found.entry().value());
        Optional<String> open = Placeholders.in(value).findFirst();
        if (open.isPresent()) {
            throw new SettingException(
                    found.name()
                            + ": "
                            + key.masked(found.entry().value())
                            + " (expected: "
                            + (Placeholders.closed(value)
                                    ? open.get()
                                            + " set in the environment or as a setting, or"
                                            + " a default, as in ${"
                                            + open.get()
                                            + ":DEFAULT}"
                                    : "a } at the end of ${" + open.get())
                            + "; set "
                            + found.place()
                            + ")");
        }
        return LookalikeCharacters.strip(value);
    }
}
