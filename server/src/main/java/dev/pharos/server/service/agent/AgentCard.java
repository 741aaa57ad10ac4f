package dev.pharos.server.service.agent;

/**
 * One version of an agent.
 *
 * @param json the card as JSON, with all fields that its publisher sent
 */
public record AgentCard(String name, String version, Registration registration, String json) {
    /** The source of the agent's addresses that are returned to clients. */
    public enum Registration {
        /** Clients get the addresses that are written in the card. */
        URL,
        /**
         * Clients get the registered endpoints. If there are none, they get the addresses in the
         * card.
         */
        SERVICE
    }

    AgentCard with(Registration other) {
        return new AgentCard(name, version, other, json);
    }
}
