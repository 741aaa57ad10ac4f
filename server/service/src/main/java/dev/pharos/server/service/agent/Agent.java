package dev.pharos.server.service.agent;

import dev.pharos.server.service.versioned.Versions;

/**
 * An A2A agent with the list of its versions.
 *
 * @param summary the agent card of the latest version. Only its basic fields are stored with the
 *     list of versions.
 */
public record Agent(AgentCard summary, Versions<Version> versions) {
    /**
     * An entry in an agent's list of versions. Times have the form {@code 2026-01-31T12:00:00Z}.
     */
    public record Version(String number, String created, String updated)
            implements Versions.Entry {}

    /** Creates an agent with its first version. */
    static Agent of(AgentCard first, String now) {
        return new Agent(first, Versions.of(new Version(first.version(), now, now)));
    }

    public String name() {
        return summary.name();
    }

    /**
     * Returns a copy of this agent with a version added. An existing version with the same number
     * is replaced.
     */
    Agent with(AgentCard card, boolean isLatest, String now) {
        String created = versions.find(card.version()).map(Version::created).orElse(now);
        Versions<Version> all = versions.with(new Version(card.version(), created, now), isLatest);
        return new Agent(all.latest().equals(card.version()) ? card : summary, all);
    }
}
