package dev.pharos.testkit.fault.run;

/** The faults of a run. {@link Faults} makes them. */
enum FaultKind {
    KILL_LEADER("`kill -9` of the leader"),
    KILL_FOLLOWER("`kill -9` of a follower"),
    KILL_TWO("`kill -9` of two nodes"),
    KILL_ALL("`kill -9` of all nodes"),
    SUSPEND("`SIGSTOP` of a node"),
    SHORT_STALLS("all nodes stall again and again, for up to 0.8 s"),
    STALLS_IN_TURN("one node after the other stalls for up to 1.8 s"),
    STARVED_CPU("other processes keep all cores busy"),
    CUT_ONE_WAY("one-way cut of a node"),
    CUT_BOTH_WAYS("two-way cut of a node"),
    CUT_ONE_LINK("cut between two of three nodes"),
    FLAP("flapping cut of a node"),
    NARROW_LINK("delay and loss at a node"),
    FULL_DISK("full disk"),
    SLOW_DISK("slow disk"),
    HANGING_DISK("hanging disk"),
    CLOCK_JUMP("clock jumps by a day"),
    CLOCK_LEAP("clock jumps a year ahead, and back"),
    SKEWED_CLOCKS("`kill -9` of the leader while the clocks differ by hours"),
    REPLACE_NODE("a node is replaced by an empty one"),
    ADD_AND_REMOVE_NODE("a fourth node joins and leaves"),
    MISSING_KEY_FILE("the key file of a node is missing"),
    MISSING_NODE_LIST("the node list is missing"),
    KILL_DURING_SNAPSHOT("`kill -9` of a node during its snapshot"),
    FULL_DISK_DURING_ELECTION("`kill -9` of the leader while the disk of a follower is full"),
    SLOW_DISK_WITHOUT_SPARE("slow disk while another node is down"),
    KILL_LEADER_DURING_REPLACEMENT("`kill -9` of the leader while an empty node joins"),
    RESTART_PROXIES("both proxies restart"),
    RESTART_PROVIDERS_PROXY("the providers' proxy restarts"),
    LONG_KILL_PROVIDERS_PROXY("the providers' proxy is down for 70 s"),
    LONG_SUSPEND_PROVIDERS_PROXY("the providers' proxy hangs for 70 s"),
    LONG_SUSPEND_PROXIES("both proxies hang for 70 s"),
    LONG_SUSPEND("`SIGSTOP` of a node for 70 s"),
    LONG_SUSPEND_ALL("`SIGSTOP` of all nodes for 70 s"),
    LONG_CUT("two-way cut of a node for 70 s"),
    PROVIDERS_DIE("providers die, and nothing else fails"),
    KILL_DATABASE("`kill -9` of the database"),
    SUSPEND_DATABASE("the database hangs"),
    RESTART_WITHOUT_DATABASE("a node restarts while the database is down"),
    REWIND_DATABASE("the database goes back in time"),
    CHANGED_PASSWORD("the database password is changed"),
    REMOVED_ACCOUNT("the database account is removed, and the database restarts"),
    EXHAUSTED_CONNECTIONS("the database has no free connection"),
    GROUP_PRIMARY_RESTARTS("the primary of a MySQL group restarts outside the group"),
    GROUP_PRIMARY_AND_NODE_RESTART("a node restarts while the old primary is outside the group"),
    GROUP_PRIMARY_HANGS("the primary of a MySQL group hangs until it is expelled"),
    GROUP_MAJORITY_HANGS("the primary of a MySQL group loses its majority");

    private final String title;

    FaultKind(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Returns whether the fault only slows the nodes down, so that every write must succeed. */
    boolean isSlowness() {
        return this == SHORT_STALLS || this == STALLS_IN_TURN || this == STARVED_CPU;
    }

    Reach reach() {
        return switch (this) {
            case CLOCK_JUMP,
                    CLOCK_LEAP,
                    MISSING_NODE_LIST,
                    PROVIDERS_DIE,
                    KILL_DATABASE,
                    SUSPEND_DATABASE,
                    REWIND_DATABASE,
                    CHANGED_PASSWORD,
                    REMOVED_ACCOUNT,
                    EXHAUSTED_CONNECTIONS ->
                    Reach.NONE;
            case KILL_LEADER,
                    SKEWED_CLOCKS,
                    GROUP_PRIMARY_RESTARTS,
                    GROUP_PRIMARY_HANGS,
                    GROUP_MAJORITY_HANGS,
                    GROUP_PRIMARY_AND_NODE_RESTART,
                    KILL_FOLLOWER,
                    KILL_TWO,
                    SUSPEND,
                    SHORT_STALLS,
                    STALLS_IN_TURN,
                    STARVED_CPU,
                    FULL_DISK,
                    SLOW_DISK,
                    HANGING_DISK,
                    REPLACE_NODE,
                    ADD_AND_REMOVE_NODE,
                    MISSING_KEY_FILE,
                    KILL_DURING_SNAPSHOT,
                    FULL_DISK_DURING_ELECTION,
                    SLOW_DISK_WITHOUT_SPARE,
                    KILL_LEADER_DURING_REPLACEMENT,
                    RESTART_WITHOUT_DATABASE ->
                    Reach.NODE;
            case LONG_SUSPEND -> Reach.PAUSED_NODE;
            case KILL_ALL -> Reach.NO_NODE;
            case LONG_SUSPEND_ALL -> Reach.ALL_NODES;
            case RESTART_PROXIES,
                    RESTART_PROVIDERS_PROXY,
                    LONG_KILL_PROVIDERS_PROXY,
                    LONG_SUSPEND_PROVIDERS_PROXY,
                    LONG_SUSPEND_PROXIES ->
                    Reach.PROXY;
            case CUT_ONE_WAY, CUT_BOTH_WAYS, CUT_ONE_LINK, FLAP, NARROW_LINK, LONG_CUT ->
                    Reach.PARTITION;
        };
    }

    /**
     * Returns whether the fault can happen with a store. A MySQL group gets only its own faults.
     */
    boolean appliesTo(FaultCluster.Store store) {
        boolean needsGroup = compareTo(GROUP_PRIMARY_RESTARTS) >= 0;
        return switch (store) {
            case DATA_FOLDER -> compareTo(KILL_DATABASE) < 0;
            case MYSQL, POSTGRESQL -> !needsGroup;
            case MYSQL_GROUP -> needsGroup;
        };
    }
}
