package dev.pharos.server.api.shared;

import com.sun.management.OperatingSystemMXBean;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.NamingSettingsJson;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletionStage;

/** Numbers of services, instances and clients, and the load of the machine. */
public final class NamingCounters {
    private final InstanceService instances;
    private final ServiceCatalogService catalog;
    private final SubscriptionService subscriptions;
    private final NamingSettingsService settings;

    public NamingCounters(
            InstanceService instances,
            ServiceCatalogService catalog,
            SubscriptionService subscriptions,
            NamingSettingsService settings) {
        this.instances = instances;
        this.catalog = catalog;
        this.subscriptions = subscriptions;
        this.settings = settings;
    }

    /**
     * The numbers at one time.
     *
     * @param addresses how many ephemeral instances send heartbeats themselves
     */
    public record Read(
            String status,
            ServiceCatalogService.Counts counts,
            int persistentAddresses,
            int subscriptions,
            int connections,
            int addresses) {
        /**
         * Writes the numbers. Clients that publish are connections, addresses that send heartbeats,
         * and addresses of persistent instances.
         */
        public void registered(JsonWriter json) {
            long clients = (long) connections + addresses + persistentAddresses;
            json.text("status", status)
                    .number("serviceCount", counts.services())
                    .number("instanceCount", counts.instances())
                    .number("subscribeCount", subscriptions)
                    .number("clientCount", clients)
                    .number("connectionBasedClientCount", connections)
                    .number("ephemeralIpPortClientCount", addresses)
                    .number("persistentIpPortClientCount", persistentAddresses)
                    .number("responsibleClientCount", clients);
        }
    }

    /** Reads the numbers of this node. */
    public CompletionStage<Read> read() {
        return subscriptions
                .subscriptionCount()
                .thenCombine(
                        instances.heartbeatClients(),
                        (subscribed, addresses) ->
                                new Read(
                                        status(),
                                        catalog.counts(),
                                        catalog.persistentAddresses(),
                                        subscribed,
                                        instances.connectionCount(),
                                        addresses));
    }

    /** Returns the status of the naming API: {@code UP}, unless an operator has overridden it. */
    public String status() {
        return NamingSettingsJson.status(settings.current());
    }

    /** Writes the load of the machine and the used share of the heap. */
    public static void system(JsonWriter json) {
        Runtime runtime = Runtime.getRuntime();
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        double used = runtime.totalMemory() - (double) runtime.freeMemory();
        json.number("cpu", Math.max(0, system.getCpuLoad()))
                .number("load", system.getSystemLoadAverage())
                .number("mem", used / runtime.maxMemory());
    }
}
