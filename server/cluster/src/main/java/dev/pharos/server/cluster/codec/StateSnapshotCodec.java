package dev.pharos.server.cluster.codec;

import dev.pharos.core.command.Subject;
import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigState.Snapshot.Counters;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.config.PublicationReceipt;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Invariant;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.core.naming.settings.NamingSettings;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.core.naming.state.NamingState.Snapshot.DurableService;
import dev.pharos.server.cluster.codec.SubjectCodec.Parts;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Binary format of a snapshot of the replicated state. A snapshot consists of parts. The first part
 * contains the counters for revisions, configuration ids and history rows. Each configuration,
 * history row, service and so on follows as a separate part. A part begins with a one-byte number
 * for its kind, followed by its fields. Never reuse a kind number.
 */
public final class StateSnapshotCodec {
    private static final int COUNTERS = 1;
    private static final int VIEW = 2;
    // Do not reuse the number 3, which an older format of history rows had.
    private static final int NAMESPACE = 4;
    private static final int CAPACITY = 5;
    private static final int SERVICE = 6;
    private static final int ROW = 7;
    private static final int SETTING = 8;
    // AccessCodec uses the kinds 9 to 12.
    static final int LEVEL = 13;
    private static final int RECEIPT = 14;
    // A service with a short-lived override. All other services have the kind SERVICE.
    private static final int MARKED_SERVICE = 31;

    private static final Format<ConfigView> VIEWS =
            Format.of(StateSnapshotCodec::view, StateSnapshotCodec::view);
    private static final Format<HistoryRow> ROWS =
            Format.of(StateSnapshotCodec::row, StateSnapshotCodec::row);
    private static final Format<GrayRelease> GRAYS = StateSnapshotCodec::gray;

    private StateSnapshotCodec() {}

    static boolean knows(int kind) {
        return (kind >= COUNTERS && kind <= SETTING)
                || kind == LEVEL
                || kind == RECEIPT
                || kind == MARKED_SERVICE;
    }

    /**
     * Encodes a snapshot with the standard codecs ({@link Subjects#STANDARD}), and passes each part
     * to {@code to}.
     */
    public static void write(StateSnapshot snapshot, Consumer<byte[]> to) {
        write(snapshot, Subjects.STANDARD, to);
    }

    /**
     * Encodes a snapshot, and passes its parts to {@code to} in the order in which they must be
     * read.
     */
    public static void write(StateSnapshot snapshot, Subjects subjects, Consumer<byte[]> to) {
        Invariant.check(
                subjects.all().containsAll(snapshot.views().keySet()),
                "every subject in the snapshot must have a codec");
        Parts parts = new Parts(to);
        ConfigState.Snapshot configs = snapshot.configs();
        parts.add(COUNTERS, StateSnapshotCodec::counters, configs.counters());
        parts.addAll(VIEW, VIEWS, configs.views());
        parts.addAll(ROW, ROWS, configs.history());
        parts.addAll(NAMESPACE, StateSnapshotCodec::namespace, configs.namespaces());
        parts.addAll(
                CAPACITY,
                Format.entry(ConfigCommandCodec.SCOPE, StateSnapshotCodec::capacity),
                configs.capacities().entrySet());
        if (!configs.receipt().equals(PublicationReceipt.NONE)) {
            parts.add(RECEIPT, StateSnapshotCodec::receipt, configs.receipt());
        }
        NamingState.Snapshot naming = snapshot.services();
        for (DurableService service : naming.services()) {
            boolean isMarked =
                    service.overrides().values().stream().anyMatch(InstanceOverride::shortLived);
            int kind = isMarked ? MARKED_SERVICE : SERVICE;
            parts.add(kind, io -> service(io, kind), service);
        }
        parts.addAll(
                SETTING,
                Format.entry(PersistentCommandCodec.SETTING, Formats.TEXT),
                naming.settings().set().entrySet());
        subjects.codecs().forEach(codec -> write(snapshot, codec, parts));
        parts.add(LEVEL, Formats.INT32, snapshot.level());
    }

    private static <V> void write(StateSnapshot snapshot, SubjectCodec<?, V> codec, Parts parts) {
        if (snapshot.views().containsKey(codec.subject())) {
            codec.writeParts(snapshot.of(codec.subject()), parts);
        }
    }

    /**
     * Reads a file whose parts are a snapshot.
     *
     * @throws IOException if the file is invalid. Its one-line message names the file, the position
     *     and the problem.
     */
    public static StateSnapshot read(ChecksummedFile file, Subjects subjects) throws IOException {
        SnapshotBuilder builder = new SnapshotBuilder(subjects);
        file.read(builder::add);
        return builder.snapshot();
    }

    /** Builds a snapshot from its parts. */
    public static final class SnapshotBuilder {
        private final StringPool strings = new StringPool();
        private Counters counters = new Counters(0, 0, 0);
        private final List<ConfigView> views = new ArrayList<>();
        private final List<HistoryRow> history = new ArrayList<>();
        private final List<NamespaceDefinition> namespaces = new ArrayList<>();
        private final TreeMap<Capacity.Scope, Capacity> capacities = new TreeMap<>();
        private final List<DurableService> services = new ArrayList<>();
        private final TreeMap<NamingSetting, String> settings = new TreeMap<>();
        private final Subjects subjects;
        private final Map<Subject<?, ?>, Object> subjectViews = new HashMap<>();
        private PublicationReceipt receipt = PublicationReceipt.NONE;
        private int level;

        /** Creates a builder that uses the standard codecs ({@link Subjects#STANDARD}). */
        public SnapshotBuilder() {
            this(Subjects.STANDARD);
        }

        public SnapshotBuilder(Subjects subjects) {
            this.subjects = subjects;
        }

        /**
         * Decodes a part and adds it to the snapshot.
         *
         * @throws CodecException if the part is invalid
         */
        public void add(ByteBuffer part) {
            ByteReader in = new ByteReader(part, strings);
            int kind = in.int8();
            switch (kind) {
                case COUNTERS -> counters = in.read(StateSnapshotCodec::counters);
                case VIEW -> views.add(view(in));
                case ROW -> history.add(row(in));
                case NAMESPACE -> namespaces.add(in.read(StateSnapshotCodec::namespace));
                case CAPACITY ->
                        capacities.put(
                                in.read(ConfigCommandCodec.SCOPE),
                                in.read(StateSnapshotCodec::capacity));
                case SERVICE, MARKED_SERVICE -> services.add(in.read(io -> service(io, kind)));
                case SETTING -> settings.put(in.read(PersistentCommandCodec.SETTING), in.text());
                case RECEIPT -> receipt = in.read(StateSnapshotCodec::receipt);
                case LEVEL -> level = in.int32();
                default -> add(subjects.ofKind(kind, in), kind, in);
            }
            in.end();
        }

        // The cast is safe: subjectViews maps each Subject to a value of that Subject's type V.
        @SuppressWarnings("unchecked")
        private <V> void add(SubjectCodec<?, V> codec, int kind, ByteReader in) {
            V view = (V) subjectViews.computeIfAbsent(codec.subject(), Subject::empty);
            subjectViews.put(codec.subject(), codec.readPart(view, kind, in));
        }

        public StateSnapshot snapshot() {
            return new StateSnapshot(
                    new ConfigState.Snapshot(
                            counters, views, history, namespaces, capacities, receipt),
                    new NamingState.Snapshot(services, new NamingSettings(settings)),
                    subjectViews,
                    level);
        }
    }

    private static void view(ByteWriter out, ConfigView view) {
        ConfigFields.key(out, view.key());
        out.int64(view.revision());
        out.optional(view.formal(), StateSnapshotCodec::formal);
        out.each(view.grays(), GRAYS::write);
    }

    private static ConfigView view(ByteReader in) {
        ConfigKey key = ConfigFields.key(in);
        long revision = in.int64();
        Optional<Configuration> formal = in.optional(one -> formal(key, one));
        return new ConfigView(key, formal, in.each(GRAYS::read), revision);
    }

    private static Configuration formal(ConfigKey key, ByteReader in) {
        return new Configuration(
                key,
                in.int64(),
                ConfigFields.content(in),
                ConfigFields.metadata(in),
                ConfigFields.stamp(in),
                ConfigFields.stamp(in));
    }

    private static void formal(ByteWriter out, Configuration formal) {
        out.int64(formal.id());
        ConfigFields.content(out, formal.content());
        ConfigFields.metadata(out, formal.metadata());
        ConfigFields.stamp(out, formal.created());
        ConfigFields.stamp(out, formal.modified());
    }

    private static GrayRelease gray(Fields<GrayRelease> io) {
        return new GrayRelease(
                io.field(GrayRelease::rule, ConfigFields.RULE),
                io.int64(GrayRelease::id),
                io.field(GrayRelease::content, ConfigFields.CONTENT),
                io.word(GrayRelease::app),
                io.field(GrayRelease::created, ConfigFields.STAMP),
                io.field(GrayRelease::modified, ConfigFields.STAMP));
    }

    private static void row(ByteWriter out, HistoryRow row) {
        out.int64(row.number());
        ConfigFields.key(out, row.key());
        out.text(row.operation().letter());
        out.text(row.md5());
        out.text(row.type());
        out.int64(row.size());
        ConfigFields.metadata(out, row.metadata());
        out.optional(row.gray(), ConfigFields.RULE::write);
        ConfigFields.stamp(out, row.published());
        ConfigFields.stamp(out, row.changed());
    }

    private static HistoryRow row(ByteReader in) {
        return new HistoryRow(
                in.int64(),
                ConfigFields.key(in),
                operation(in),
                in.text(),
                in.word(),
                in.int64(),
                ConfigFields.metadata(in),
                in.optional(ConfigFields.RULE::read),
                ConfigFields.stamp(in),
                ConfigFields.stamp(in));
    }

    private static HistoryRow.Operation operation(ByteReader in) {
        String letter = in.word();
        return HistoryRow.Operation.ofLetter(letter)
                .orElseThrow(() -> in.broken("a history row with the unknown operation " + letter));
    }

    private static NamespaceDefinition namespace(Fields<NamespaceDefinition> io) {
        return NamespaceDefinition.stored(
                io.field(NamespaceDefinition::namespace, ConfigFields.NAMESPACE),
                io.text(NamespaceDefinition::name),
                io.text(NamespaceDefinition::desc),
                io.int64(NamespaceDefinition::createdMillis),
                io.int64(NamespaceDefinition::flaggedMillis));
    }

    private static Counters counters(Fields<Counters> io) {
        return new Counters(
                io.int64(Counters::revision), io.int64(Counters::id), io.int64(Counters::row));
    }

    private static PublicationReceipt receipt(Fields<PublicationReceipt> io) {
        return new PublicationReceipt(
                io.int64(PublicationReceipt::number), io.flag(PublicationReceipt::isApplied));
    }

    private static Capacity capacity(Fields<Capacity> io) {
        return new Capacity(
                io.int32(Capacity::quota),
                io.int32(Capacity::contentMax),
                io.int32(Capacity::aggregatesMax),
                io.int32(Capacity::aggregateMax));
    }

    private static DurableService service(Fields<DurableService> io, int kind) {
        return new DurableService(
                io.field(DurableService::name, NamingFields.SERVICE),
                io.flag(DurableService::created),
                io.optional(DurableService::definition, PersistentCommandCodec::definition),
                io.list(DurableService::persistent, NamingFields.INSTANCE),
                io.field(
                        DurableService::overrides,
                        kind == MARKED_SERVICE
                                ? PersistentCommandCodec.MARKED_OVERRIDES
                                : PersistentCommandCodec.OVERRIDES));
    }
}
