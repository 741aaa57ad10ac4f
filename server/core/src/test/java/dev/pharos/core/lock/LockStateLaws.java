package dev.pharos.core.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.lock.Claimant.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Clients that count as nacos-client 3.3 does, over connections that lose responses and delay
 * requests; {@code -Dseed=} repeats a failure.
 */
final class LockStateLaws {
    private static final int CASES = 1_000;
    private static final int STEPS = 100;

    @Test
    void neverHasTwoHolders() {
        Long seed = Long.getLong("seed");
        (seed == null ? LongStream.range(0, CASES) : LongStream.of(seed))
                .forEach(one -> new Run(one).check());
    }

    private static final class Run {
        private final long seed;
        private final Random random;
        private final LockName name;
        private final LockState state = new LockState();
        private final List<LockCommand> delayed = new ArrayList<>();
        private final List<Client> clients = new ArrayList<>();
        private long connections;

        Run(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            this.name = new LockName(List.of(LockName.Type.values()).get(random.nextInt(3)), "k");
        }

        void check() {
            List.of("a", "b", "", "").forEach(owner -> clients.add(new Client(owner)));
            for (int step = 0; step < STEPS; step++) {
                Client client = clients.get(random.nextInt(clients.size()));
                switch (random.nextInt(10)) {
                    case 0 -> expire();
                    case 1 -> client.reconnect();
                    case 2 -> deliverDelayed();
                    case 3 -> state.apply(new LockCommand.Renew(name, client.claimant, 1, true));
                    case 4, 5, 6 -> client.lock();
                    default -> client.unlock();
                }
                for (Client one : clients) {
                    assertThat(one.count == 0 || isHolder(one))
                            .as("seed %s: whoever counts on the lock has it", seed)
                            .isTrue();
                }
            }
            for (int i = 0; i <= STEPS; i++) {
                expire();
            }
            assertThat(state.view().locks().isEmpty()).as("seed %s: time frees it", seed).isTrue();
            assertThat(state.view().waiters()).isZero();
        }

        /** An ownerless client stays the holder over a new connection, but cannot prove it. */
        private boolean isHolder(Client client) {
            return state.view()
                    .locks()
                    .get(name)
                    .flatMap(Lock::lease)
                    .filter(lease -> lease.holder().isSameOwner(client.granted))
                    .isPresent();
        }

        /** Time passes, and every holder knows that its lease is over. */
        private void expire() {
            state.view()
                    .locks()
                    .get(name)
                    .ifPresent(lock -> state.apply(new LockCommand.Expire(name, lock.number())));
            clients.forEach(one -> one.count = 0);
        }

        private void deliverDelayed() {
            if (!delayed.isEmpty()) {
                state.apply(delayed.remove(random.nextInt(delayed.size())));
            }
        }

        private final class Client {
            private Claimant claimant;
            private Claimant granted;
            private int count;

            Client(String owner) {
                claimant = connect(owner);
                granted = claimant;
            }

            private Claimant connect(String owner) {
                // The node may lag behind the log.
                long known = state.view().lastNumber() - random.nextInt(4) / 3;
                return new Claimant(owner, new Session(++connections, 0, known));
            }

            void reconnect() {
                claimant = connect(claimant.owner());
            }

            void lock() {
                if (send(true).filter(outcome -> outcome.denial().isEmpty()).isPresent()) {
                    count++;
                    granted = claimant;
                }
            }

            /** Stays in its outer section whatever the response is. */
            void unlock() {
                if (count > 0) {
                    count--;
                    send(false);
                }
            }

            /** Repeats a request over new connections until it has a response, or gives up. */
            private Optional<LockOutcome> send(boolean acquires) {
                do {
                    LockCommand command =
                            acquires
                                    ? new LockCommand.Acquire(
                                            name, claimant, 1, random.nextInt(9) == 0)
                                    : new LockCommand.Unlock(name, claimant);
                    switch (random.nextInt(6)) {
                        case 0 -> delayed.add(command);
                        case 1 -> state.apply(command);
                        default -> {
                            return Optional.of(state.apply(command));
                        }
                    }
                    reconnect();
                } while (random.nextBoolean());
                return Optional.empty();
            }
        }
    }
}
