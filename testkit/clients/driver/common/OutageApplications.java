package dev.pharos.client.driver;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.naming.NamingService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The applications of {@code bench/outage}. Each application has its own client. */
public final class OutageApplications {
    private static final int SERVICES = 6;
    private static final int CONSUMERS = 4;
    private static final int SAMPLE_MILLIS = 50;
    private static final int BACKLOG = 50;

    private OutageApplications() {}

    /**
     * Takes {@code consume SERVER SERVICE_PREFIX} or {@code provide SERVER SERVICE_PREFIX
     * IP_PREFIX}. Runs until standard input is closed.
     */
    public static void main(String[] arguments) {
        try {
            if (arguments[0].equals("provide")) {
                provide(arguments[1], arguments[2], arguments[3]);
            } else {
                consume(arguments[1], arguments[2]);
            }
            System.in.readAllBytes();
        } catch (IOException | NacosException failure) {
            failure.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    /** Starts one provider of each service. */
    private static void provide(String server, String prefix, String ipPrefix)
            throws IOException, NacosException {
        for (int service = 0; service < SERVICES; service++) {
            String ip = ipPrefix + (service + 1);
            ServerSocket port = new ServerSocket(0, BACKLOG, InetAddress.getByName(ip));
            new Thread(() -> accept(port)).start();
            NacosFactory.createNamingService(server)
                    .registerInstance(prefix + service, ip, port.getLocalPort());
            stagger(130);
        }
    }

    static void accept(ServerSocket port) {
        try {
            while (true) {
                port.accept().close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void consume(String server, String prefix) throws NacosException {
        for (int i = 0; i < CONSUMERS; i++) {
            int number = i;
            NamingService consumer = NacosFactory.createNamingService(server);
            // Each consumer has its own thread, because a client without a connection can block.
            Executors.newSingleThreadScheduledExecutor()
                    .scheduleWithFixedDelay(
                            () -> report(number, consumer, prefix),
                            0,
                            SAMPLE_MILLIS,
                            TimeUnit.MILLISECONDS);
            stagger(700);
        }
    }

    /** Prints {@code size CONSUMER/SERVICE N} for each service. N is -1 if the client throws. */
    private static void report(int number, NamingService consumer, String prefix) {
        for (int service = 0; service < SERVICES; service++) {
            int size;
            try {
                size = consumer.selectInstances(prefix + service, true).size();
            } catch (NacosException | RuntimeException failure) {
                size = -1;
            }
            System.out.println("size " + number + "/" + service + " " + size);
        }
    }

    /** Delays the next client, because the timers of real applications do not run in step. */
    static void stagger(long millis) {
        CompletableFuture<Void> delay = new CompletableFuture<>();
        delay.completeOnTimeout(null, millis, TimeUnit.MILLISECONDS).join();
    }
}
