package dev.pharos.server.service.agent;

import java.util.Optional;

/**
 * Converts agents to and from the JSON that is stored in their configurations. Implementations are
 * thread-safe and never block.
 */
public interface AgentFormat {
    /**
     * Parses the index of an agent, which is the JSON document that lists the agent's versions.
     * Returns empty if the text is not a valid index.
     */
    Optional<Agent> agent(String text);

    String text(Agent agent);

    /** Parses an agent card. Returns empty if the text is not a valid card. */
    Optional<AgentCard> card(String text);

    String text(AgentCard card);
}
