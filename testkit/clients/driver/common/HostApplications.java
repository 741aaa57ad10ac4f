package dev.pharos.client.driver;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.naming.NamingService;
import com.alibaba.nacos.api.naming.pojo.Instance;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The applications of {@code bench/outage} that run in a network namespace of their own. */
public final class HostApplications {
    private static final int SAMPLE_MILLIS = 50;
    private static final int RETRY_MILLIS = 500;

    private HostApplications() {}

    /**
     * Takes one of these commands, and runs until standard input is closed.
     *
     * <ul>
     *   <li>{@code provide SERVER SERVICE HOST PORT...} listens at each port, and registers it.
     *   <li>{@code register SERVER SERVICE HOST PORT...} registers ports at which a sidecar
     *       listens.
     *   <li>{@code listen PORT} is such a sidecar.
     *   <li>{@code consume SERVER CONSUMERS SERVICE...} prints the lists of these services.
     * </ul>
     */
    public static void main(String[] arguments) {
        List<String> words = List.of(arguments);
        try {
            switch (words.get(0)) {
                case "provide" -> {
                    for (String port : words.subList(4, words.size())) {
                        listen(port);
                    }
                    register(words);
                }
                case "register" -> register(words);
                case "listen" -> listen(words.get(1));
                case "consume" -> consume(words);
                default -> throw new IllegalArgumentException("unknown command: " + words);
            }
            System.in.readAllBytes();
        } catch (IOException | NacosException | RuntimeException failure) {
            failure.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static void listen(String port) throws IOException {
        ServerSocket socket = new ServerSocket(Integer.parseInt(port));
        new Thread(() -> OutageApplications.accept(socket)).start();
    }

    /** Registers each port with its own client, and deregisters it when standard input closes. */
    private static void register(List<String> words) throws IOException, NacosException {
        String service = words.get(2);
        String host = words.get(3);
        List<Integer> ports = words.stream().skip(4).map(Integer::valueOf).toList();
        List<NamingService> clients = new ArrayList<>();
        for (int port : ports) {
            NamingService client = NacosFactory.createNamingService(words.get(1));
            clients.add(client);
            // On a busy machine, the client may need several attempts to connect.
            while (!registers(client, service, host, port)) {
                OutageApplications.stagger(RETRY_MILLIS);
            }
        }
        System.in.readAllBytes();
        for (int i = 0; i < ports.size(); i++) {
            clients.get(i).deregisterInstance(service, host, ports.get(i));
        }
    }

    private static boolean registers(NamingService client, String service, String host, int port) {
        try {
            client.registerInstance(service, host, port);
            return true;
        } catch (NacosException failure) {
            failure.printStackTrace();
            return false;
        }
    }

    private static void consume(List<String> words) throws NacosException {
        List<String> services = words.subList(3, words.size());
        for (int i = 0; i < Integer.parseInt(words.get(2)); i++) {
            int number = i;
            NamingService consumer = NacosFactory.createNamingService(words.get(1));
            Map<String, String> printed = new HashMap<>();
            // Each consumer has its own thread, because a client without a connection can block.
            Executors.newSingleThreadScheduledExecutor()
                    .scheduleWithFixedDelay(
                            () -> services.forEach(name -> report(number, consumer, name, printed)),
                            0,
                            SAMPLE_MILLIS,
                            TimeUnit.MILLISECONDS);
        }
    }

    /** Prints {@code list CONSUMER SERVICE ADDRESS...} if the list has changed. */
    private static void report(
            int number, NamingService consumer, String service, Map<String, String> printed) {
        try {
            String list =
                    consumer.selectInstances(service, true).stream()
                            .map(Instance::toInetAddr)
                            .sorted()
                            .collect(Collectors.joining(" "));
            if (!list.equals(printed.put(service, list))) {
                System.out.println(("list " + number + " " + service + " " + list).strip());
            }
        } catch (NacosException | RuntimeException failure) {
            // The consumer keeps its last list, as the load balancer of an application does.
            System.err.println("no list of " + service + ": " + failure);
        }
    }
}
