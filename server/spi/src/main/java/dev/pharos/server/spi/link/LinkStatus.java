package dev.pharos.server.spi.link;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.JsonWord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The status of a link, as the node that runs the link sees it.
 *
 * @param node the address of the node that runs the link
 * @param server the product and the address of the other side, or an empty phrase before the first
 *     connection
 * @param failure the reason why the other side is unreachable, or an empty phrase
 * @param problemCount the number of problems that need action
 * @param problems the first problems
 * @param servicesThere the services that still have their own instances on the other side
 * @param clients the clients of the other side, or empty if nobody has asked for them, the link has
 *     not caught up yet, or the other side is unreachable
 * @param checklist the steps of a move away from the other side. It is empty if {@code clients} is
 *     empty.
 */
public record LinkStatus(
        State state,
        String node,
        Phrase server,
        Phrase failure,
        @JsonUnwrapped Copies copies,
        Stale stale,
        int problemCount,
        List<LinkProblem> problems,
        Names servicesThere,
        @JsonProperty("clientsThere") Optional<Clients> clients,
        List<MoveStep> checklist) {
    public static final int LISTED_MAX = 200;

    /** The overall state. It is sent to other nodes by name, so do not rename the constants. */
    public enum State implements JsonWord {
        /** The link is connecting, or has not finished its first copy. */
        SYNCING,
        IN_SYNC,
        /** The link works, but some items are not in sync. */
        NOT_IN_SYNC,
        UNREACHABLE,
        /** The node that runs the link has not answered, or has sent a state of a newer release. */
        @JsonEnumDefaultValue
        UNKNOWN
    }

    /**
     * The numbers of items that the link has copied.
     *
     * @param imported the number of copied instances in this cluster
     * @param exported the number of copied instances on the other side
     * @param configs the number of configurations that are equal on both sides
     * @param sharesDatabase whether both sides use one database, so that no configurations are
     *     copied
     */
    public record Copies(
            @JsonProperty("importedInstances") int imported,
            @JsonProperty("exportedInstances") int exported,
            @JsonProperty("equalConfigurations") int configs,
            boolean sharesDatabase) {}

    /**
     * The copies in this cluster that the other side no longer confirms.
     *
     * @param ageSeconds the time since the other side confirmed the oldest of them
     * @param leftSeconds the time until the last of them is removed
     */
    @JsonTypeName("StaleCopies")
    public record Stale(int instances, long ageSeconds, long leftSeconds) {
        public static final Stale NONE = new Stale(0, 0, 0);

        public Stale plus(Stale other) {
            return new Stale(
                    instances + other.instances,
                    Math.max(ageSeconds, other.ageSeconds),
                    Math.max(leftSeconds, other.leftSeconds));
        }
    }

    /** A number of things, with the first names in sorted order. */
    public record Names(int count, @JsonProperty("names") List<String> first) {
        public static <T extends Comparable<T>> Names of(Collection<T> all) {
            // Sorting all items would be expensive, because the status is computed every second.
            TreeSet<T> first = new TreeSet<>();
            for (T one : all) {
                if ((first.size() < LISTED_MAX || one.compareTo(first.last()) < 0)
                        && first.add(one)
                        && first.size() > LISTED_MAX) {
                    first.pollLast();
                }
            }
            return new Names(all.size(), first.stream().map(Object::toString).toList());
        }
    }

    /**
     * The clients that subscribe to services or listen to configurations on the other side.
     *
     * @param checked the number of services and configurations whose clients are known
     * @param total the number of all services and configurations
     * @param failure the reason why the other side has not revealed some clients, or an empty
     *     string
     */
    @JsonTypeName("ClientsThere")
    public record Clients(@JsonUnwrapped Names found, int checked, int total, Phrase failure) {}

    /** Returns whether the other side can be switched off. */
    @JsonProperty("moveFinished")
    public boolean isMoveFinished() {
        return state == State.IN_SYNC
                && !checklist.isEmpty()
                && checklist.stream().noneMatch(MoveStep::blocksTheMove);
    }
}
