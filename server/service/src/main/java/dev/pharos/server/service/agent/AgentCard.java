package dev.pharos.server.service.agent;

/**
 * The agent card that describes one version of an A2A agent.
 *
 * @param json the card as JSON, with all fields that its publisher sent
 */
public record AgentCard(String name, String version, Registration registration, String json) {
    /** Decides which addresses of the agent are returned to clients. */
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
