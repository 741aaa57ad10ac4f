package dev.pharos.server.service.link.instances;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.side.Backoff;
import dev.pharos.server.service.link.side.LinkSession;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A link's state for one service. Thread-safe. */
final class LinkedService {
    private static final long IDLE_MILLIS = 60_000;

    /** The time that the other side normally needs to list what the link has written. */
    static final long LISTING_MILLIS = 2_000;

    /** The status names a difference between the sides when it has lasted this long. */
    private static final long DIFFERENCE_MILLIS = 4_000;

    /** The result of the last attempt to write the copies of a service to one side. */
    record Written(int copies, List<LinkProblem> problems, boolean needsRetry) {
        static final Written NOTHING = new Written(0, List.of(), false);

        /** Creates the result from the wanted copies and the reasons for the refused copies. */
        static Written of(
                ServiceName service,
                List<Instance> wanted,
                Map<Instance.Address, Phrase> refused,
                Kind kind) {
            List<LinkProblem> problems = new ArrayList<>();
            refused.forEach((address, reason) -> problems.add(kind.at(service, address, reason)));
            return new Written(wanted.size() - refused.size(), problems, !problems.isEmpty());
        }

        /** Returns this result with a problem of the whole service. */
        Written failed(ServiceName service, Kind kind, Exception failure) {
            return new Written(copies, List.of(kind.at(service, Phrase.messageOf(failure))), true);
        }
    }

    final ServiceName name;
    final RemoteList remote;

    /** Writes the copies into this cluster. Only the import queue uses it. */
    final BatchWriter importer;

    /** The newest push that has not been processed yet. */
    final AtomicReference<OtherSide.@Nullable Pushed> pushed = new AtomicReference<>();

    /** These delay the next attempt after a failure. */
    final Backoff failedReads = new Backoff();

    final Backoff failedExports = new Backoff();
    final Backoff failedImports = new Backoff();

    /**
     * The Dubbo metadata entries that have been copied in each direction. Only the queue for the
     * other side uses them.
     */
    final Set<ConfigKey> importedMetadata = new HashSet<>();

    final Set<ConfigKey> exportedMetadata = new HashSet<>();

    /** The edits of the copies on the other side. */
    final CopyEdits edits;

    /** The instances of the other side that have the link's mark, but no original. */
    final Lasting strays = new Lasting(LISTING_MILLIS);

    /** The strays that the link has tried to unmark. A stray that keeps its mark is a copy. */
    final Lasting unmarked = new Lasting(LISTING_MILLIS);

    final Lasting differences = new Lasting(DIFFERENCE_MILLIS);

    final AtomicBoolean needsRead = new AtomicBoolean();

    /** The time at which the link has last begun to read the other side's list successfully. */
    volatile long readMillis = Long.MIN_VALUE;

    /** Whether the service is at its protection threshold on the other side, if that is known. */
    volatile Optional<Boolean> isProtectedThere = Optional.empty();

    volatile List<LinkProblem> differing = List.of();

    /** The numbers of instances from the last poll of the other side's service list. */
    volatile OtherSide.Counts counts = OtherSide.Counts.NONE;

    /** The session that has read this service. */
    volatile @Nullable LinkSession readBy;

    /** The session that has written the copies of this service to the other side. */
    volatile @Nullable LinkSession exportedBy;

    volatile boolean needsImport = true;
    volatile Written imported = Written.NOTHING;
    volatile Written exported = Written.NOTHING;

    private long idleSinceMillis = Long.MAX_VALUE;

    LinkedService(NodeRuntime runtime, ServiceName name, BatchWriter importer, RemoteList remote) {
        this.edits = new CopyEdits(runtime, name);
        this.name = name;
        this.importer = importer;
        this.remote = remote;
    }

    /**
     * Returns whether neither side has had instances for a minute. The link stays subscribed until
     * then, so that it notices a restarted application at once.
     */
    synchronized boolean isIdle(boolean isEmptyHere, long nowMillis) {
        idleSinceMillis =
                isEmptyHere && remote.listed().isEmpty()
                        ? Math.min(idleSinceMillis, nowMillis)
                        : Long.MAX_VALUE;
        return idleSinceMillis < nowMillis - IDLE_MILLIS;
    }

    /** Returns the instances of the other side that the link copies now. */
    RemoteList.Source source(Link link, long nowMillis) {
        return remote.source(nowMillis, link.instances().graceSeconds() * 1_000L);
    }

    /** Returns whether the link must read the other side's list again to decide its next step. */
    boolean awaitsRead(long nowMillis) {
        return edits.isDue(nowMillis)
                || Stream.of(strays, unmarked, differences).anyMatch(one -> one.isDue(nowMillis));
    }

    /** Ends the delays after earlier failures, because the session or the options have changed. */
    void retryNow() {
        List.of(failedReads, failedExports, failedImports).forEach(Backoff::reset);
    }
}
