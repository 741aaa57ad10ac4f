package dev.pharos.server.diagnosis;

import dev.pharos.server.spi.finding.Diagnosis.Entry;
import dev.pharos.server.spi.finding.FindingKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The rules that say which finding follows from which other finding. The rules have no cycle. */
final class Consequences {
    private static final String NO_QUORUM = "no-majority|majority-wiped|not-founded";
    private static final String NODE_MISSING =
            "entry-refused|entry-silent|entry-failed|entry-unresolved|node-standalone";
    private static final String NODE_REJECTED =
            "entry-not-a-node|wrong-secret|version-cannot-join|other-cluster|folder-copied|"
                    + "peer-port-closed|node-moved|left-behind";
    private static final String NETWORK = "network-slow";
    private static final String DISK = "disk-full|disk-failed|disk-slow";
    private static final String DATABASE_DOWN =
            "database-denied|database-unreachable|database-unusable";
    private static final String DATABASE_HELD =
            "database-replaced|removals-held|database-failover-held";

    /** The relation that two findings need for a rule to apply. */
    private enum Tie {
        NOTHING,
        /** Every node that reports the consequence also reports the cause. */
        REPORTERS,
        /** The consequence is about a node that reports the cause, or that the cause is about. */
        PLACE
    }

    private record Rule(Set<FindingKind> consequence, Set<FindingKind> cause, Tie tie) {}

    private static final List<Rule> RULES =
            List.of(
                    // The lost quorum names the missing nodes, and says what they stop.
                    rule(NODE_MISSING, Tie.REPORTERS, NO_QUORUM),
                    rule(NO_QUORUM, Tie.REPORTERS, NODE_REJECTED),
                    rule("not-founded", Tie.REPORTERS, "lists-differ"),
                    rule("no-leader|writes-refused", Tie.REPORTERS, DISK),
                    rule("no-leader|writes-refused", Tie.NOTHING, NO_QUORUM),
                    rule("no-leader", Tie.REPORTERS, NODE_MISSING, NODE_REJECTED),
                    rule("no-leader|database-unreachable", Tie.REPORTERS, NETWORK),
                    rule("node-not-listed", Tie.REPORTERS, "node-moved"),
                    new Rule(
                            Set.of(FindingKind.NOT_CALLED_BACK),
                            kinds("node-moved|node-not-listed"),
                            Tie.REPORTERS),
                    rule("entry-silent", Tie.PLACE, NETWORK),
                    rule("repeated-elections", Tie.NOTHING, NODE_MISSING, DISK, NETWORK),
                    rule("removal-waits", Tie.NOTHING, NODE_MISSING, NODE_REJECTED),
                    // The other finding with this code is about clients, and has its own remedy.
                    new Rule(
                            Set.of(FindingKind.INSTANCES_OF_MISSING_NODE),
                            kinds(
                                    String.join(
                                            "|", NO_QUORUM, NODE_MISSING, NODE_REJECTED, NETWORK)),
                            Tie.NOTHING),
                    rule("member-grpc-unreachable", Tie.PLACE, NODE_MISSING),
                    rule(
                            "node-in-trouble",
                            Tie.PLACE,
                            DISK,
                            DATABASE_DOWN,
                            DATABASE_HELD,
                            NO_QUORUM,
                            NODE_MISSING,
                            NETWORK,
                            "no-leader|writes-refused|store-differs|node-removed|left-behind"),
                    rule(
                            "safeguard-not-stored|link-not-in-sync",
                            Tie.REPORTERS,
                            DATABASE_DOWN,
                            DATABASE_HELD),
                    rule("safeguard-not-stored", Tie.REPORTERS, "database-refuses-connections"),
                    rule("database-refuses-connections", Tie.NOTHING, DATABASE_DOWN),
                    rule("link-not-in-sync", Tie.REPORTERS, NO_QUORUM),
                    rule("cipher-unreadable", Tie.REPORTERS, "key-missing|key-file-unusable"),
                    rule("key-missing", Tie.REPORTERS, "key-file-unusable"),
                    rule("sso-clock", Tie.NOTHING, "clock-off"),
                    rule(
                            "sso-no-rights",
                            Tie.NOTHING,
                            "sso-unreachable|sso-wrong-issuer",
                            "sso-claim-missing|sso-claim-unreadable"));

    private Consequences() {}

    private static Rule rule(String consequence, Tie tie, String... causes) {
        return new Rule(kinds(consequence), kinds(String.join("|", causes)), tie);
    }

    /**
     * Returns the kinds with these codes, which are separated by bars. Throws for an unknown code.
     */
    private static Set<FindingKind> kinds(String codes) {
        Set<FindingKind> kinds = EnumSet.noneOf(FindingKind.class);
        for (String code : codes.split("\\|", -1)) {
            List<FindingKind> found =
                    Stream.of(FindingKind.values())
                            .filter(kind -> kind.code().equals(code))
                            .toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException("no finding has the code " + code);
            }
            kinds.addAll(found);
        }
        return kinds;
    }

    static boolean follows(Entry consequence, Entry cause) {
        return RULES.stream()
                .filter(rule -> rule.consequence.contains(consequence.finding().kind()))
                .filter(rule -> rule.cause.contains(cause.finding().kind()))
                .anyMatch(rule -> areTied(rule.tie, consequence, cause));
    }

    private static boolean areTied(Tie tie, Entry consequence, Entry cause) {
        String place = consequence.finding().place();
        return switch (tie) {
            case NOTHING -> true;
            case REPORTERS -> affected(cause).containsAll(reporters(consequence));
            case PLACE ->
                    cause.finding().kind().isMissingNode()
                            ? cause.finding().place().equals(place)
                            : affected(cause).contains(place);
        };
    }

    /** A slow network affects the nodes at both ends, even if only one of them reports it. */
    private static List<String> affected(Entry cause) {
        return cause.finding().kind() == FindingKind.NETWORK_SLOW
                ? List.of(cause.finding().place().split(", "))
                : reporters(cause);
    }

    private static List<String> reporters(Entry entry) {
        return entry.nodes().stream().map(Object::toString).toList();
    }
}
