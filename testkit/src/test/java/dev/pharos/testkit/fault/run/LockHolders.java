package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.machine.RealTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Clients that compete for two locks: three with an owner, which wait, renew and enter again, and
 * two without one. Each records when it was entitled to its lock, on the one clock of this process.
 */
final class LockHolders implements AutoCloseable {
    private static final Duration LEASE = Duration.ofMillis(1_500);
    private static final Duration WORK = Duration.ofMillis(100);
    private static final int TIMEOUT_SECONDS = 3;
    private static final int GRPC_PORT = 9848;
    private static final String REENTRANT = "REENTRANT";
    private static final List<String> TYPES = List.of(REENTRANT, "NACOS_LOCK");

    /** The error of a node that has dropped the connection. Official clients then reconnect. */
    private static final String UNREGISTERED = "\"errorCode\":301";

    private final FaultCluster cluster;
    private final String key;
    private final Loops loops = new Loops();
    private final List<Holder> holders = new ArrayList<>();
    private final Queue<Lease> leases = new ConcurrentLinkedQueue<>();

    /**
     * Time from the grant until the release was sent, or the lease was over; a lease counts from
     * when its request was sent.
     */
    private record Lease(String type, int holder, long fromNanos, long toNanos) {}

    LockHolders(FaultCluster cluster, String key, long seed) {
        this.cluster = cluster;
        this.key = key;
        for (int i = 0; i < FaultCluster.SIZE + 2; i++) {
            Holder holder = new Holder(i, TYPES.get(i / FaultCluster.SIZE), new Random(seed + i));
            holders.add(holder);
            loops.start(WORK, _ -> holder.compete());
        }
    }

    /** Waits until each lock is granted once more, stops the clients, and judges their leases. */
    List<Promise.Violation> judge(Duration settling) {
        long nowNanos = System.nanoTime();
        List<Promise.Violation> found =
                new ArrayList<>(Loops.awaitNone(settling, () -> stuckSince(nowNanos)));
        loops.close();
        TYPES.forEach(type -> found.addAll(overlaps(type)));
        return found;
    }

    private List<Promise.Violation> stuckSince(long nanos) {
        return TYPES.stream()
                .filter(type -> of(type).stream().noneMatch(lease -> lease.fromNanos() > nanos))
                .map(type -> Promise.LOCKS_COME_FREE.broken("nobody gets the lock " + type))
                .toList();
    }

    /** Among leases in the order of their grants, any overlap shows between two neighbours. */
    private List<Promise.Violation> overlaps(String type) {
        List<Lease> ordered = of(type);
        List<Promise.Violation> found = new ArrayList<>();
        for (int i = 1; i < ordered.size(); i++) {
            if (ordered.get(i).fromNanos() < ordered.get(i - 1).toNanos()) {
                found.add(Promise.ONE_HOLDER.broken(ordered.get(i - 1) + " and " + ordered.get(i)));
            }
        }
        return found;
    }

    private List<Lease> of(String type) {
        return leases.stream()
                .filter(lease -> lease.type().equals(type) && lease.fromNanos() < lease.toNanos())
                .sorted(Comparator.comparingLong(Lease::fromNanos))
                .toList();
    }

    @Override
    public void close() {
        loops.close();
        holders.forEach(Holder::move);
    }

    private final class Holder {
        private final int number;
        private final String type;
        private final Random random;
        private int place;
        private int life;
        private long leaseEndNanos;
        private @Nullable GrpcTestClient client;

        Holder(int number, String type, Random random) {
            this.number = number;
            this.type = type;
            this.random = random;
            this.place = number % FaultCluster.SIZE;
        }

        void compete() {
            if (!lease("ACQUIRE")) {
                return;
            }
            long fromNanos = System.nanoTime();
            if (type.equals(REENTRANT)) {
                if (random.nextBoolean() && lease("ACQUIRE")) {
                    ask("RELEASE");
                }
                RealTime.pass(WORK);
                lease("RENEW");
            }
            RealTime.pass(WORK);
            if (random.nextInt(8) == 0) { // loses its connection, and works until its lease ends
                leases.add(new Lease(type, number, fromNanos, leaseEndNanos));
                move();
                life++;
            } else {
                long toNanos = Math.min(leaseEndNanos, System.nanoTime());
                leases.add(new Lease(type, number, fromNanos, toNanos));
                ask("RELEASE");
            }
        }

        private boolean lease(String operation) {
            long sentNanos = System.nanoTime();
            boolean isGranted = ask(operation);
            if (isGranted) {
                leaseEndNanos = sentNanos + LEASE.toNanos();
            }
            return isGranted;
        }

        /** Repeats a request at the next node if its connection breaks, as official clients do. */
        private boolean ask(String operation) {
            return send(operation).or(() -> send(operation)).orElse("").contains("\"result\":true");
        }

        private Optional<String> send(String operation) {
            String owned = ",'waitTime':60000,'owner':'" + number + ":" + life + "'";
            String json =
                    ("{'lockOperationEnum':'%s','lockInstance':{'key':'%s',"
                                    + "'lockType':'%s','expiredTime':%d%s}}")
                            .formatted(
                                    operation,
                                    key,
                                    type,
                                    LEASE.toMillis(),
                                    type.equals(REENTRANT) ? owned : "");
            try {
                if (client == null) {
                    client =
                            GrpcTestClient.openForLocks(
                                    cluster.network().address(place), GRPC_PORT);
                }
                String answer =
                        client.askLater("LockOperationRequest", json.replace('\'', '"'))
                                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                .join();
                if (answer.contains(UNREGISTERED)) {
                    move();
                    return Optional.empty();
                }
                return Optional.of(answer);
            } catch (CompletionException failure) {
                move();
                return failure.getCause() instanceof TimeoutException
                        ? Optional.of("")
                        : Optional.empty();
            }
        }

        void move() {
            if (client != null) {
                client.close();
                client = null;
            }
            place = (place + 1) % FaultCluster.SIZE;
        }
    }
}
