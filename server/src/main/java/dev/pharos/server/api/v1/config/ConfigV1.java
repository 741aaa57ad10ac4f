package dev.pharos.server.api.v1.config;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.shared.ConfigBodies;
import dev.pharos.server.api.shared.ConfigTransfers;
import dev.pharos.server.api.shared.LogLevelSetter;
import dev.pharos.server.service.config.CapacityService;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.spi.ClientDirectory;
import dev.pharos.server.spi.NodeRuntime;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Everything below {@code /v1/cs}. */
public final class ConfigV1 {
    private ConfigV1() {}

    /**
     * Access of operators to the node.
     *
     * @param refusal returns why durable writes are refused now, if they are
     * @param clients finds the clients that listen to configurations
     */
    public record Operator(
            LogLevelSetter levels, Supplier<Optional<Fault>> refusal, ClientDirectory clients) {}

    /**
     * Returns the routes.
     *
     * @param context path before {@code /v1}
     */
    public static Section section(
            NodeRuntime runtime,
            ConfigService configs,
            ConfigTransfers transfers,
            CapacityService capacities,
            Operator operator,
            String context) {
        String base = context + "/v1/cs";
        LongPolls polls = new LongPolls(runtime, configs, operator.clients());
        List<Route> routes =
                Stream.of(
                                new ConfigRoutes(
                                                configs,
                                                polls,
                                                new TransferRequests(transfers, runtime.tasks()),
                                                new ConfigBodies(runtime.tasks()))
                                        .routes(base),
                                new HistoryRoutes(configs).routes(base),
                                new CapacityRoutes(capacities).routes(base),
                                new ConfigOperatorRoutes(operator).routes(base))
                        .flatMap(List::stream)
                        .toList();
        return new Section(base, routes, new ConfigErrorResponder());
    }
}
