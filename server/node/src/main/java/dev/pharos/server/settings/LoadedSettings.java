package dev.pharos.server.settings;

import dev.pharos.core.model.Phrase;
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
 * The result of loading the settings, with details on where each value came from.
 *
 * @param settings the values of all settings
 * @param givenSettings the settings as they were written in the sources, in the order in which they
 *     were read. Entries for other programs are left out.
 * @param notes the warnings for the log, for example about unsupported features
 * @param ignored the names of the entries that have no effect and are not mentioned in {@code
 *     notes}, in alphabetical order
 * @param suspicious the ignored names that look like database or login settings
 * @param store the place where the configurations are stored
 */
public record LoadedSettings(
        Settings settings,
        List<GivenSetting> givenSettings,
        List<Phrase> notes,
        List<String> ignored,
        List<String> suspicious,
        StoreChoice store) {
    /**
     * The system property for the home folder, which contains {@code conf}, {@code data} and {@code
     * logs}. It is read before the settings are loaded.
     */
    public static final String HOME = "nacos.home";

    private static final String OWN_PREFIX = "PHAROS_";

    private static final Phrase DID_YOU_MEAN = new Phrase(" (did you mean {name}?)");

    /** The environment variables that only the start scripts and the command line tool read. */
    private static final List<String> OF_SCRIPTS =
            List.of(
                    "PHAROS_DATA",
                    "PHAROS_JAVA_HOME",
                    "PHAROS_JAVA_OPTS",
                    "PHAROS_KEY_PASSWORD",
                    "PHAROS_LANGUAGE",
                    "PHAROS_PASSWORD",
                    "PHAROS_SERVER",
                    "PHAROS_USER");

    /**
     * Matches the environment variables that Kubernetes and Docker set automatically for each of
     * their services. If such a service is named pharos, the variables start with {@code PHAROS_}
     * and could be mistaken for settings.
     */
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

    /** Returns a copy with other settings and additional warnings for the log. */
    public LoadedSettings with(Settings changed, List<Phrase> further) {
        List<Phrase> all = new ArrayList<>(notes);
        all.addAll(further);
        return new LoadedSettings(changed, givenSettings, all, ignored, suspicious, store);
    }

    public List<GivenSetting> effectiveSettings() {
        return givenSettings.stream().filter(GivenSetting::isEffective).toList();
    }

    /** Returns the name of a setting as the operator has written it, which may be a former name. */
    public String writtenName(SettingKey<?> key) {
        return given(key).map(GivenSetting::name).orElse(key.name());
    }

    /** Returns the error for the value of a setting that was given. It names the file and line. */
    public <T> SettingException invalid(SettingKey<T> key, Phrase expected) {
        return given(key).orElseThrow().invalid(key.masked(key.shown(settings.of(key))), expected);
    }

    private Optional<GivenSetting> given(SettingKey<?> key) {
        return effectiveSettings().stream().filter(one -> one.key().equals(key.name())).findFirst();
    }

    /** Returns a copy with another choice of where the configurations are stored. */
    public LoadedSettings with(StoreChoice other) {
        return new LoadedSettings(settings, givenSettings, notes, ignored, suspicious, other);
    }

    /**
     * Returns the external database for configurations. The result is empty if they are stored in
     * the data folder.
     */
    public Optional<DatabaseSettings> database() {
        return store.database();
    }

    /**
     * Loads the settings from several sources. A later source overrides an earlier source. A value
     * may refer to any other entry with the placeholder {@code ${NAME:default}}.
     *
     * @throws SettingException if a value is invalid, a placeholder cannot be resolved, a {@code
     *     pharos.} name is unknown, or two settings contradict each other
     */
    public static LoadedSettings of(List<SettingSource> sources) throws SettingException {
        SettingNames settingNames = new SettingNames();
        Map<SettingKey<?>, List<GivenSetting>> set = new LinkedHashMap<>();
        Map<String, String> raw = new TreeMap<>();
        TreeMap<String, GivenSetting> unknown = new TreeMap<>();
        for (SettingSource source : sources) {
            for (SettingSource.Entry entry : source.entries()) {
                raw.put(entry.name(), entry.value());
                if (isOfPlatform(entry.value(), source.kind())) {
                    continue;
                }
                GivenSetting found = new GivenSetting(source, entry);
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
                // An entry that is used by a placeholder such as ${NAME} is not reported as
                // unknown, although it is not a setting.
                .forEach(unknown::remove);
        Placeholders placeholders = new Placeholders(raw);
        TreeSet<String> ignored = new TreeSet<>(unknown.keySet());
        List<Phrase> notes = new UnsupportedFeatures(placeholders).notes(ignored);
        ignored.stream()
                .filter(name -> name.startsWith(OWN_PREFIX))
                .map(LoadedSettings::unknownVariable)
                .forEach(notes::add);
        ignored.removeIf(name -> name.startsWith(OWN_PREFIX));
        for (String name : ignored) {
            Optional<String> intended = settingNames.intendedProtection(name);
            if (intended.isPresent()) {
                notes.add(
                        new Phrase("{name} has no effect (did you mean {key}?)")
                                .with("name", name)
                                .with("key", intended.get()));
            }
        }
        List<GivenSetting> givenSettings = new ArrayList<>();
        Settings settings = values(set, placeholders, givenSettings);
        var databaseKeys = new DatabaseKeys(sources, placeholders, notes);
        StoreChoice store = databaseKeys.choose(settings.of(SettingKeys.STANDALONE));

        Predicate<String> isOfDatabase =
                name -> store.database().isPresent() && databaseKeys.isRead(name);
        ignored.removeIf(isOfDatabase.or(DatabaseKeys::isStorageChoice));
        for (GivenSetting found : unknown.values()) {
            givenSettings.add(
                    isOfDatabase.test(found.name())
                            ? ofDatabase(found, unknown.values(), placeholders)
                            : found);
        }
        Predicate<String> isSuspicious =
                name ->
                        SuspiciousNames.includes(
                                name, placeholders.fill(raw.getOrDefault(name, "")));
        List<String> suspicious = ignored.stream().filter(isSuspicious).toList();
        return new LoadedSettings(
                settings, givenSettings, notes, List.copyOf(ignored), suspicious, store);
    }

    private static GivenSetting ofDatabase(
            GivenSetting found, Collection<GivenSetting> all, Placeholders placeholders) {
        return all.stream()
                .filter(other -> DatabaseKeys.isOverriddenBy(found.name(), other.name()))
                .filter(other -> !placeholders.fill(other.entry().value()).isBlank())
                .findFirst()
                .map(other -> found.overriddenBy(other, found.name()))
                .orElseGet(found::effectiveForDatabase);
    }

    /**
     * Returns a warning for the operator about each unknown key that looks like a database or login
     * setting.
     */
    public List<Finding> findings() {
        return suspicious.stream().map(name -> FindingKind.SETTING_UNKNOWN.at(name)).toList();
    }

    /**
     * Returns whether logins are off because {@code nacos.core.auth.enabled} is not set. Nacos 3.3
     * requires a login in that case.
     */
    public boolean isOpenByDefault() {
        return !settings.isGiven(SettingKeys.AUTH_CLIENTS)
                && !settings.of(SettingKeys.AUTH_REPORT_ONLY);
    }

    /** Returns a setting that is written with the name that Nacos 3.3 has introduced. */
    public Optional<String> nameOfNacos33() {
        return givenSettings.stream()
                .map(GivenSetting::name)
                .filter(SettingNames::isOfNacos33)
                .findFirst();
    }

    /**
     * Returns whether a container platform has set the variable. For example, for a service named
     * nacos-server, Kubernetes sets {@code NACOS_SERVER_PORT=tcp://10.0.0.7:8848} in all
     * containers.
     */
    private static boolean isOfPlatform(String value, SettingSource.Kind kind) {
        return kind == SettingSource.Kind.ENVIRONMENT && value.startsWith("tcp://");
    }

    /**
     * Returns whether an entry is the LDAP example line {@code userdn} from Nacos' sample file.
     * Nacos 2.5.1 ignores that line, because its real setting is spelled {@code userDn}. Pharos
     * ignores case in names, so it recognizes the example by the <code>{0}</code> in its value.
     */
    private static boolean isDnTemplate(SettingKey<?> key, String value) {
        return key.equals(SettingKeys.LDAP_BIND_DN) && value.contains("{0}");
    }

    /**
     * Returns whether to report an unknown setting name to the operator. Names that belong to other
     * programs are not reported. Throws if the name is clearly a mistake.
     */
    private static boolean isNamed(SettingNames settingNames, GivenSetting found)
            throws SettingException {
        String written = found.name();
        SettingSource.Kind kind = found.source().kind();
        if (written.equals("pharos.data")) {
            throw new SettingException(
                    new Phrase(
                                    "pharos.data: not a setting, {place} (set the data folder with"
                                            + " --data, or with the option --home of startup.sh)")
                            .with("place", found.place()));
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
            Phrase hint =
                    settingNames
                            .nearest(written)
                            .map(near -> DID_YOU_MEAN.with("name", near))
                            .orElse(new Phrase(" (docs/reference/settings.md lists all settings)"));
            throw new SettingException(
                    new Phrase("{name}: unknown setting, {place}{hint}")
                            .with("name", written)
                            .with("place", found.place())
                            .with("hint", hint));
        }
        return settingNames.isOfNacos(written, kind)
                || List.of(SettingSource.Kind.FILE, SettingSource.Kind.COMMAND_LINE).contains(kind);
    }

    /**
     * Returns whether an unknown {@code PHAROS_} variable must be reported. Variables of the start
     * scripts and of container platforms are not reported. Throws if the name looks like a
     * misspelled setting.
     */
    private static boolean isNamedVariable(SettingNames settingNames, GivenSetting found)
            throws SettingException {
        String written = found.name();
        if (OF_SCRIPTS.contains(written) || OF_PLATFORM.matcher(written).matches()) {
            return false;
        }
        Optional<String> near = settingNames.nearestVariable(written);
        if (near.isPresent()) {
            Phrase hint = DID_YOU_MEAN.with("name", near.get());
            throw new SettingException(
                    new Phrase("{name}: unknown variable, {place}{hint}")
                            .with("name", written)
                            .with("place", found.place())
                            .with("hint", hint));
        }
        return true;
    }

    private static Phrase unknownVariable(String variable) {
        return new Phrase(
                        "{variable}: unknown variable in the environment"
                                + " (docs/reference/settings.md lists"
                                + " all settings)")
                .with("variable", variable);
    }

    private static Settings values(
            Map<SettingKey<?>, List<GivenSetting>> set,
            Placeholders placeholders,
            List<GivenSetting> givenSettings)
            throws SettingException {
        Settings settings = Settings.standard();
        for (var each : set.entrySet()) {
            SettingKey<?> key = each.getKey();
            Optional<GivenSetting> last = Optional.empty();
            // Nacos 3.3 renamed some settings. If both the old and the new name are set, the new
            // name always wins, whichever source it comes from. Nacos does the same.
            List<GivenSetting> weakestFirst =
                    each.getValue().stream()
                            .sorted(Comparator.comparing(one -> SettingNames.isRenamed(one.name())))
                            .toList();
            for (GivenSetting found : weakestFirst.reversed()) {
                if (last.isPresent() && found.source().kind() == SettingSource.Kind.SCRIPT) {
                    // This value is only a default from a start script. Overriding it is normal, so
                    // it is not reported as overridden.
                    continue;
                }
                if (last.isPresent()) {
                    givenSettings.add(found.overriddenBy(last.get(), key.name()));
                    continue;
                }
                String value = filled(key, found, placeholders);
                // Empty environment variables are ignored, because in containers they are often
                // empty by accident.
                boolean mayBeEmpty =
                        key.trait() == SettingKey.Trait.ACCEPTS_EMPTY
                                && found.source().kind() != SettingSource.Kind.ENVIRONMENT;
                if (value.isEmpty() && !mayBeEmpty) {
                    givenSettings.add(found.ignoredAs(key.name(), new Phrase("is empty")));
                    continue;
                }
                try {
                    settings = settings.withText(key, value);
                } catch (IllegalArgumentException | ArithmeticException _) {
                    throw found.invalid(key.masked(value), key.bound());
                }
                givenSettings.add(found.effectiveAs(key, settings));
                last = Optional.of(found);
            }
        }
        CrossChecks.require(settings);
        return settings;
    }

    /** Returns the value with its placeholders resolved and without surrounding spaces. */
    private static String filled(SettingKey<?> key, GivenSetting found, Placeholders placeholders)
            throws SettingException {
        String value = placeholders.fill(found.entry().value());
        Optional<String> open = Placeholders.in(value).findFirst();
        if (open.isPresent()) {
            String name = open.get();
            Phrase expected =
                    Placeholders.closed(value)
                            ? new Phrase(
                                    "{name} set in the environment or as a setting, or a default,"
                                            + " as in ${{name}:DEFAULT}")
                            : new Phrase("a } at the end of ${{name}");
            throw found.invalid(key.masked(found.entry().value()), expected.with("name", name));
        }
        return LookalikeCharacters.strip(value);
    }

    /** Returns the warning for settings that expect the node list from an address server. */
    public Optional<Phrase> addressServerNote() {
        return notes.stream().filter(UnsupportedFeatures.ADDRESS_SERVER::hasTemplateOf).findFirst();
    }
}
