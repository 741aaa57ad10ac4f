package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.service.config.edit.InternalConfigs;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.Caller;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The namespaces and configurations of this cluster. A link writes them like any other caller, so
 * protection, syntax checks and encryption apply.
 */
public record LocalConfigs(ThisSide here, Link link) implements ConfigSide {
    /** This many bytes of contents fit into one entry of the replicated log. */
    private static final long WRITE_MAX_BYTES = 9 << 20;

    @Override
    public List<NamespaceDefinition> namespaces() {
        return here.configState().namespaces();
    }

    @Override
    public void createNamespace(NamespaceDefinition namespace) throws RefusedException {
        Caller caller = ThisSide.caller(link, "");
        String id = namespace.namespace().id();
        ThisSide.await(
                () -> here.namespaces().create(caller, id, namespace.name(), namespace.desc()));
    }

    void removeNamespace(Namespace namespace) throws RefusedException {
        ThisSide.await(() -> here.namespaces().remove(ThisSide.caller(link, ""), namespace));
    }

    @Override
    public Map<ConfigKey, String> md5s(Namespace namespace) {
        Map<ConfigKey, String> md5s = new HashMap<>();
        here.configState()
                .formal(namespace)
                .byId()
                .values()
                .forEach(one -> md5s.put(one.key(), one.content().md5()));
        return md5s;
    }

    @Override
    public Optional<Version> read(ConfigKey key) throws RefusedException {
        ThisSide.await(here.configs()::catchUp);
        try {
            return here.configState()
                    .formal(key)
                    .map(one -> new Version(one.content().requireReadable(), one.metadata()));
        } catch (FaultException e) {
            throw new RefusedException(e.fault().phrase());
        }
    }

    @Override
    public Optional<Long> modifiedSecond(ConfigKey key) {
        return here.configState().formal(key).map(one -> one.modified().atMillis() / 1_000);
    }

    @Override
    public boolean lacksHistory(ConfigKey key) throws RefusedException {
        return history(key).isEmpty();
    }

    @Override
    public Optional<String> lastGrayChange(ConfigKey key) throws RefusedException {
        return Optional.of(
                history(key).stream()
                        .filter(row -> row.gray().isPresent())
                        .max(Comparator.comparingLong(HistoryRow::number))
                        .map(row -> row.number() + " " + row.changed().atMillis())
                        .orElse(""));
    }

    /** Leaves out the rows in which Pharos has recorded a loss, because no user has made them. */
    private List<HistoryRow> history(ConfigKey key) throws RefusedException {
        try {
            return here.configs().history().recentRows(Caller.NODE, key).stream()
                    .filter(row -> !row.changed().author().user().equals(BuiltInUsers.DATABASE))
                    .toList();
        } catch (FaultException e) {
            throw new RefusedException(e.fault().phrase());
        }
    }

    InternalConfigs internal() {
        return here.configs().internal();
    }

    /**
     * Returns whether the copy of a configuration can differ from its source. See {@link #copyOf}.
     */
    static boolean mayAdapt(ConfigKey key) {
        return Layouts.isHead(key);
    }

    /** Returns the version that a link writes to its target. A link never makes a skill public. */
    public Optional<Version> copyOf(
            ConfigKey key, Optional<Version> source, Optional<Version> target) {
        if (source.isEmpty() || !mayAdapt(key)) {
            return source;
        }
        ConfigContent content = source.get().content();
        String text = internal().copied(key, content.text(), target.map(LocalConfigs::stored));
        return text.equals(content.text())
                ? source
                : Optional.of(new Version(content.withText(text), source.get().metadata()));
    }

    static ConfigChange.Version stored(Version version) {
        return new ConfigChange.Version(version.content(), version.metadata());
    }

    @Override
    public List<Gray> grays(ConfigKey key) {
        return here.configState().find(key).stream()
                .flatMap(view -> view.value().grays().stream())
                .map(
                        one ->
                                new Gray(
                                        one.rule(),
                                        one.content(),
                                        one.modified().author().user(),
                                        one.modified().atMillis() / 1_000))
                .toList();
    }

    @Override
    public void startGray(ConfigKey key, Gray gray, ConfigCommand.Expected expected)
            throws RefusedException {
        write(ConfigEdit.Replace.gray(key, gray.content(), gray.rule(), Optional.of(expected)));
    }

    @Override
    public void stopGray(ConfigKey key, ConfigCommand.Expected expected) throws RefusedException {
        write(new ConfigEdit.StopGray(key, GrayRelease.AddressRule.NAME, Optional.of(expected)));
    }

    /** Returns the configurations of the link's namespaces that have gray releases. */
    public List<ConfigKey> withGrays() {
        return here.configState().withGrays().stream()
                .map(ConfigView::key)
                .filter(key -> link.scope().includes(key.namespace()))
                .toList();
    }

    /** Returns whether the link has seen the current content and gray release on the other side. */
    public boolean isKnownThere(LinkView.Entry entry, ConfigKey key) {
        String md5 = here.configState().formal(key).map(one -> one.content().md5()).orElse("");
        String grayMd5 = GrayItems.md5(GrayItems.byAddress(grays(key)));
        return isRecorded(entry, key, md5) && isRecorded(entry, GrayItems.itemOf(key), grayMd5);
    }

    private boolean isRecorded(LinkView.Entry entry, ConfigKey key, String md5) {
        return md5.isEmpty() || entry.synced(key).last().equals(here.fingerprint().apply(key, md5));
    }

    /**
     * Returns whether the link keeps a configuration from the other side because it is a secret.
     */
    public boolean holdsBack(ConfigKey key) {
        return !link.configs().sendsSecrets() && isEncrypted(key);
    }

    /** Returns whether this cluster stores the configuration encrypted with its own key. */
    private boolean isEncrypted(ConfigKey key) {
        ConfigView stored = here.configState().storedCiphers().get(key);
        return stored != null
                && here.configState()
                        .find(key)
                        .filter(served -> served.value().hasSameContent(stored))
                        .isEmpty();
    }

    /**
     * Returns whether the protection of the namespace refuses the link, because the link has no
     * local user.
     */
    boolean isProtected(ConfigKey key) {
        return link.configs().localUser().isEmpty() && here.configs().isProtected(key.namespace());
    }

    @Override
    public void publish(ConfigKey key, Version version, String expectedMd5)
            throws RefusedException {
        write(edit(new Write(key, Optional.of(version), expectedMd5)));
    }

    @Override
    public void replace(ConfigKey key, Version version, Version current) throws RefusedException {
        write(
                new ConfigEdit.Replace(
                        key,
                        version.content(),
                        version.metadata(),
                        Optional.of(current.unchanged())));
    }

    @Override
    public void remove(ConfigKey key, String expectedMd5) throws RefusedException {
        write(edit(new Write(key, Optional.empty(), expectedMd5)));
    }

    private static Optional<ConfigCommand.Expected> expected(String md5) {
        return Optional.of(new ConfigCommand.Expected(md5, true));
    }

    /** Makes the writes atomically, unless they are too large for one entry of the log. */
    @Override
    public void writeAll(List<Write> writes, Pace pace) throws RefusedException {
        // As in an upload, the syntax check does not apply to the files of a skill.
        boolean isGenerated = writes.stream().map(Write::key).noneMatch(Layouts::hasSyntaxCheck);
        List<ConfigEdit> edits = new ArrayList<>();
        long free = WRITE_MAX_BYTES;
        for (Write one : writes) {
            long bytes =
                    MemorySize.utf8(one.key().toString())
                            + MemorySize.utf8(
                                    one.version()
                                            .map(version -> version.content().text())
                                            .orElse(""));
            if (bytes > free) {
                write(List.copyOf(edits), isGenerated);
                edits.clear();
                free = WRITE_MAX_BYTES;
            }
            edits.add(edit(one));
            free -= bytes;
        }
        write(edits, isGenerated);
    }

    private static ConfigEdit edit(Write write) {
        var expected = expected(write.expectedMd5());
        return write.version()
                .<ConfigEdit>map(
                        one ->
                                new ConfigEdit.Replace(
                                        write.key(), one.content(), one.metadata(), expected))
                .orElseGet(() -> new ConfigEdit.Remove(write.key(), expected, true));
    }

    private void write(ConfigEdit edit) throws RefusedException {
        write(List.of(edit), false);
    }

    private void write(List<ConfigEdit> edits, boolean isGenerated) throws RefusedException {
        String user = link.configs().localUser();
        Caller caller = ThisSide.caller(link, user);
        var options = new ConfigEditor.Options(caller.app(), true, isGenerated);
        try {
            ThisSide.await(() -> here.configs().editor().write(caller, edits, options));
        } catch (RefusedException e) {
            if (user.isEmpty() || here.accounts().get().users().get(user).isPresent()) {
                throw e;
            }
            throw new RefusedException(
                    new Phrase(
                                    "the link writes as the user {user}, who does not"
                                            + " exist in this cluster. Create that user, or"
                                            + " choose another user with pharos link change"
                                            + " {link} --local-user")
                            .with("user", user)
                            .with("link", link.name()));
        }
    }
}
