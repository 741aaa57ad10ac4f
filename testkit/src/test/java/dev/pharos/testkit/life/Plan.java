package dev.pharos.testkit.life;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What a seed picks before its nodes start. Consecutive seeds begin with different events, so a
 * short range of seeds covers all events.
 *
 * @param nodes the number of machines at the beginning
 */
record Plan(
        long seed,
        NodeList list,
        boolean hasDatabase,
        boolean hasSecret,
        int nodes,
        Beginning beginning,
        List<Event> events) {

    /** The kind of entries in the node list. */
    enum NodeList {
        ADDRESSES,
        HOST_NAMES,
        DNS_NAME
    }

    static Plan of(long seed, int eventCount) {
        SplittableRandom random = new SplittableRandom(seed);
        NodeList list = NodeList.values()[random.nextInt(NodeList.values().length)];
        boolean hasDatabase = random.nextInt(4) == 0;
        boolean hasSecret = random.nextInt(3) != 0;
        int nodes = random.nextInt(12) == 0 ? 5 : 3;
        Beginning beginning = Beginning.values()[random.nextInt(Beginning.values().length)];
        Event[] all = Event.values();
        List<Event> events = new ArrayList<>(List.of(all[Math.floorMod(seed, all.length)]));
        while (events.size() < eventCount) {
            events.add(all[random.nextInt(all.length)]);
        }
        return new Plan(seed, list, hasDatabase, hasSecret, nodes, beginning, List.copyOf(events));
    }

    @Override
    public String toString() {
        return "%d nodes, %s, %s, %s: %s, then %s"
                .formatted(
                        nodes,
                        list,
                        hasDatabase ? "MariaDB" : "data folder",
                        hasSecret ? "secret" : "no secret",
                        beginning,
                        events);
    }
}
