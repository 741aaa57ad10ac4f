package dev.pharos.server.service.agent;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.layout.Layout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Describes which configurations of an agent need each other. */
public record AgentLayout(AgentFormat format) implements Layout {
    @Override
    public Optional<List<Reference>> references(
            ConfigKey key, Version version, Function<ConfigKey, Optional<Version>> others) {
        String text = version.content().text();
        return switch (key.group()) {
            case AgentName.INDEXES -> format.agent(text).map(agent -> cards(key, agent));
            case AgentName.CARDS ->
                    format.card(text).filter(card -> !card.name().isBlank()).map(_ -> List.of());
            default -> Optional.of(List.of());
        };
    }

    private static List<Reference> cards(ConfigKey index, Agent agent) {
        return agent.versions().all().stream()
                .map(one -> new Reference(AgentName.card(index, one.number()), true))
                .toList();
    }

    @Override
    public boolean mayStore(ConfigKey key) {
        return List.of(AgentName.INDEXES, AgentName.CARDS).contains(key.group());
    }

    @Override
    public boolean storesSettings(ConfigKey key) {
        return key.group().equals(AgentName.INDEXES);
    }

    @Override
    public Optional<Map<String, String>> settings(String text) {
        return format.agent(text).map(agent -> agent.versions().settings());
    }
}
