package dev.pharos.server.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import dev.pharos.core.model.CommaList;
import dev.pharos.server.api.grpc.SampleConnection;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One process of the demo's shop. It uses the gRPC API like an application with a Nacos client: it
 * registers, listens to its configuration, and calls the services that it has subscribed to. If its
 * node fails, it moves to the next node.
 *
 * <p>The process registers through a {@link Relay}. As a consumer, it also has a direct connection
 * to a node. So it learns what the registry does with the providers while the relays are cut.
 *
 * @param machine the address that this process reports and registers
 */
record Shop(String app, String machine, Map<String, Callee> callees, ServerSocket server) {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration CALL_INTERVAL = Duration.ofMillis(500);
    private static final Duration OPENING_MAX = Duration.ofSeconds(30);

    /** The timeout of requests to the registry, which is the default of the Java client. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Each application with the services that it calls. */
    private static final List<String> APPS =
            List.of(
                    "storefront,orders,inventory",
                    "orders,payments,inventory",
                    "payments",
                    "inventory");

    /** The number of processes. Each process registers one instance. */
    static final int PROVIDERS = 2 * APPS.size();

    /** Returns whether the shop provides a service of the default group. */
    static boolean provides(String service) {
        return APPS.stream().anyMatch(names -> CommaList.parse(names).getFirst().equals(service));
    }

    /**
     * Runs two processes of each application until the JVM ends. Waits until they have registered,
     * because an earlier cut would leave the shop without providers and calls.
     *
     * @param grpcPorts the ports at which the consumers reach the nodes without a relay
     */
    static void open(List<Relay> nodes, List<Integer> grpcPorts, Callee.Counts counts)
            throws IOException, InterruptedException {
        var unregistered = new CountDownLatch(PROVIDERS);
        for (int number = 0; number < PROVIDERS; number++) {
            List<String> names = CommaList.parse(APPS.get(number / 2));
            String machine = Machines.ip(number + 1);
            var server = new ServerSocket(0, 0, Machines.locate(machine).orElseThrow());
            Map<String, Callee> callees =
                    names.stream().skip(1).collect(toMap(name -> name, _ -> new Callee(counts)));
            Shop shop = new Shop(names.getFirst(), machine, callees, server);
            int first = number;
            Thread.startVirtualThread(shop::answerCalls);
            Thread.startVirtualThread(shop::makeCalls);
            Thread.startVirtualThread(() -> shop.run(nodes, first, unregistered));
            if (!callees.isEmpty()) {
                Thread.startVirtualThread(() -> shop.pollLists(grpcPorts, first));
            }
        }
        // If the nodes have failed, the demo goes on, so that its status line shows the failure.
        var _ = unregistered.await(OPENING_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void run(List<Relay> nodes, int first, CountDownLatch unregistered) {
        Optional<SampleConnection> previous = Optional.empty();
        for (int next = first; ; next++) {
            int port = nodes.get(next % nodes.size()).port();
            var node = new SampleConnection(port, app, machine, TIMEOUT, this::receive);
            if (register(node)) {
                if (previous.isEmpty()) {
                    unregistered.countDown();
                }
                // Like the Java client, the shop keeps a failed connection until it has a new
                // connection.
                previous.ifPresent(SampleConnection::close);
                previous = Optional.of(node);
                workUntilFailure(node);
            } else {
                node.close();
            }
            LockSupport.parkNanos(PAUSE.toNanos() / 10);
        }
    }

    private boolean register(SampleConnection node) {
        return node.ask(
                "InstanceRequest",
                service(app)
                        + ",'type':'registerInstance','instance':{'ip':'"
                        + machine
                        + "','port':"
                        + server.getLocalPort()
                        + "}");
    }

    private void workUntilFailure(SampleConnection node) {
        try {
            do {
                work(node);
                LockSupport.parkNanos(PAUSE.toNanos());
            } while (register(node));
        } catch (IOException _) {
            // The node has failed. The caller goes on with the next node.
        }
    }

    private void work(SampleConnection node) throws IOException {
        for (String callee : callees.keySet()) {
            receive(node.call("SubscribeServiceRequest", service(callee) + ",'subscribe':true"));
        }
        String config = "'group':'DEFAULT_GROUP','dataId':'" + app + ".yaml'";
        String md5 = Json.parse(node.call("ConfigQueryRequest", "," + config)).text("md5", "");
        node.ask(
                "ConfigBatchListenRequest",
                ",'listen':true,'configListenContexts':[{" + config + ",'md5':'" + md5 + "'}]");
        if (app.equals("inventory")) {
            // The two processes compete for the lock, so that only one of them counts the stock.
            node.ask(
                    "LockOperationRequest",
                    ",'lockOperationEnum':'ACQUIRE'"
                            + ",'lockInstance':{'key':'stock-count','lockType':'NACOS_LOCK'"
                            + ",'expiredTime':30000}");
        }
    }

    /**
     * Asks for the lists of instances on a direct connection. A subscription on this connection
     * would appear as a second application in the console's map of dependencies.
     */
    private void pollLists(List<Integer> grpcPorts, int first) {
        for (int next = first; !server.isClosed(); next++) {
            int port = grpcPorts.get(next % grpcPorts.size());
            try (var node = new SampleConnection(port, app, machine, TIMEOUT, _ -> {})) {
                while (poll(node)) {
                    LockSupport.parkNanos(CALL_INTERVAL.toNanos());
                }
            } catch (IOException _) {
                // The node has failed, so the loop goes on with the next node.
            }
            LockSupport.parkNanos(PAUSE.toNanos() / 10);
        }
    }

    /** Returns whether the node has sent all lists. */
    private boolean poll(SampleConnection node) throws IOException {
        for (String callee : callees.keySet()) {
            String response = node.call("ServiceQueryRequest", service(callee));
            if (!Json.parse(response).has("serviceInfo")) {
                return false;
            }
            receive(response);
        }
        return true;
    }

    /** Keeps the list of instances, if a response or a push contains such a list. */
    private void receive(String json) {
        JsonObject serviceInfo = Json.parse(json).object("serviceInfo").orElse(JsonObject.EMPTY);
        Callee callee = callees.get(serviceInfo.text("name", ""));
        if (callee != null) {
            callee.update(serviceInfo);
        }
    }

    /** Runs on its own thread, so that the calls go on while the registry does not answer. */
    private void makeCalls() {
        while (!server.isClosed()) {
            callees.values().forEach(Callee::call);
            LockSupport.parkNanos(CALL_INTERVAL.toNanos());
        }
    }

    private void answerCalls() {
        while (!server.isClosed()) {
            try (Socket call = server.accept()) {
                call.getOutputStream().write(app.getBytes(UTF_8));
            } catch (IOException _) {
                // The caller has hung up.
            }
        }
    }

    private static String service(String name) {
        return ",'namespace':'public','groupName':'DEFAULT_GROUP','serviceName':'" + name + "'";
    }
}
