package dev.pharos.server.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.CommaList;
import dev.pharos.server.api.grpc.SampleConnection;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * One process of the demo's shop. It uses the gRPC API like an application with a Nacos client: it
 * registers, listens to its configuration, and calls the services that it has subscribed to. If its
 * node fails, it moves to the next node.
 *
 * @param machine the address that this process reports, as if it had its own machine
 */
record Shop(String app, String machine, List<String> callees, ServerSocket server) {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final int GRPC_OFFSET = 1000;

    /** Each application with the services that it calls. */
    private static final List<String> APPS =
            List.of(
                    "storefront,orders,inventory",
                    "orders,payments,inventory",
                    "payments",
                    "inventory");

    /** Runs two processes of each application until the JVM ends. Takes the nodes' HTTP ports. */
    public static void main(String[] ports) throws IOException {
        for (int number = 0; number < 2 * APPS.size(); number++) {
            List<String> names = CommaList.parse(APPS.get(number / 2));
            var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            Shop shop =
                    new Shop(
                            names.getFirst(),
                            "127.0.1." + (number + 1),
                            names.subList(1, names.size()),
                            server);
            int first = number;
            Thread.startVirtualThread(shop::answerCalls);
            new Thread(() -> shop.run(ports, first)).start();
        }
    }

    private void run(String[] ports, int first) {
        for (int next = first; ; next++) {
            int port = Integer.parseInt(ports[next % ports.length]) + GRPC_OFFSET;
            try (var node = new SampleConnection(port, app, machine)) {
                String instance =
                        ",'type':'registerInstance','instance':{'ip':'127.0.0.1','port':"
                                + server.getLocalPort()
                                + "}";
                while (node.ask("InstanceRequest", service(app) + instance)) {
                    work(node);
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            } catch (IOException _) {
                // The node has failed. The loop goes on with the next node.
            }
            LockSupport.parkNanos(PAUSE.toNanos() / 10);
        }
    }

    private void work(SampleConnection node) throws IOException {
        String config = "'group':'DEFAULT_GROUP','dataId':'" + app + ".yaml'";
        String md5 = Json.parse(node.call("ConfigQueryRequest", "," + config)).text("md5", "");
        node.ask(
                "ConfigBatchListenRequest",
                ",'listen':true,'configListenContexts':[{" + config + ",'md5':'" + md5 + "'}]");
        for (String callee : callees) {
            JsonObject answer =
                    Json.parse(
                            node.call(
                                    "SubscribeServiceRequest",
                                    service(callee) + ",'subscribe':true"));
            for (JsonObject host :
                    answer.object("serviceInfo").orElse(JsonObject.EMPTY).objects("hosts")) {
                if (host.text("ip", "").equals("127.0.0.1")) {
                    call(host);
                }
            }
        }
        if (app.equals("inventory")) {
            // The two processes compete for the lock, so that only one of them counts the stock.
            node.ask(
                    "LockOperationRequest",
                    ",'lockOperationEnum':'ACQUIRE'"
                            + ",'lockInstance':{'key':'stock-count','lockType':'NACOS_LOCK'"
                            + ",'expiredTime':60000}");
        }
    }

    /** Calls an instance on this machine. */
    private static void call(JsonObject host) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), host.integer("port", 0))) {
            socket.setSoTimeout((int) PAUSE.toMillis());
            var _ = socket.getInputStream().read();
        } catch (IOException _) {
            // An instance that the user has registered may not answer.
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
