package dev.pharos.core.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.lock.Claimant.Session;
import dev.pharos.core.lock.LockCommand.Acquire;
import dev.pharos.core.lock.LockCommand.CancelWait;
import dev.pharos.core.lock.LockCommand.Disconnect;
import dev.pharos.core.lock.LockCommand.Expire;
import dev.pharos.core.lock.LockCommand.Renew;
import dev.pharos.core.lock.LockCommand.Unlock;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import org.junit.jupiter.api.Test;

final class LockStateTest {
    private static final LockName NAME = new LockName(LockName.Type.REENTRANT, "job");

    private final LockState state = new LockState();
    private long connections;
    private final Claimant ann = connect("ann");
    private final Claimant bob = connect("bob");
    private final Claimant cat = connect("cat");

    @Test
    void countsAcquisitionsOfTheHolderAndForgetsAFreeLock() {
        assertThat(acquire(ann).count()).isEqualTo(1);
        assertThat(acquire(ann).count()).isEqualTo(2);
        assertThat(release(bob).denial()).isPresent();
        assertThat(release(ann)).isEqualTo(LockOutcome.done(1));
        assertThat(release(ann)).isEqualTo(LockOutcome.done(0));
        assertThat(state.view().locks().isEmpty()).isTrue();
    }

    @Test
    void letsOnlyAnOwnerOfAReentrantLockEnterAgain() {
        var plain = new Acquire(new LockName(LockName.Type.NON_REENTRANT, "job"), ann, 1, false);
        Claimant ownerless = connect("");
        assertThat(state.apply(plain).denial()).isEmpty();
        assertThat(acquire(ownerless).denial()).as("another type is another lock").isEmpty();
        assertThat(state.apply(plain).denial()).isPresent();
        assertThat(acquire(ownerless).denial()).isPresent();
    }

    @Test
    void servesWaitersInOrderAndPassesOverOneThatMissesItsTurn() {
        acquire(ann);
        assertThat(acquire(bob).position()).isZero();
        assertThat(acquire(cat).position()).isEqualTo(1);
        assertThat(acquire(connect("bob")).position()).isZero();
        release(ann);
        assertThat(acquire(ann).position()).as("a newcomer").isEqualTo(2);
        assertThat(acquire(cat).denial()).isPresent();
        expire();
        assertThat(acquire(cat).denial()).isEmpty();
        assertThat(lock().waiters()).containsExactly(ann);
    }

    @Test
    void dropsPlacesButNoLeaseWithAConnection() {
        acquire(ann);
        acquire(bob);
        acquire(cat);
        state.apply(new Disconnect(ann.session().connection()));
        state.apply(new Disconnect(bob.session().connection()));
        assertThat(acquire(cat)).isEqualTo(LockOutcome.denied("the lock is taken", 0));
        state.apply(new CancelWait(NAME, cat));
        assertThat(state.view().waiters()).isZero();
    }

    @Test
    void voidsAnExpiryAndKeepsTheLongerLeaseUponARenewal() {
        acquire(ann);
        Expire underWay = new Expire(NAME, lock().number());
        assertThat(state.apply(new Renew(NAME, ann, 1, false)).denial()).isEmpty();
        state.apply(underWay);
        assertThat(lock().millis()).isEqualTo(1_000);
        expire();
        assertThat(state.apply(new Renew(NAME, ann, 1, false)).denial()).isPresent();
    }

    @Test
    void keepsTheNextHoldersLockFromAnOwnerlessClientWhoseLeaseRanOut() {
        Claimant first = connect("");
        acquire(first);
        expire();
        acquire(connect(""));
        assertThat(release(first).denial()).isPresent();
        assertThat(lock().lease()).isPresent();
    }

    @Test
    void takesAReleaseOverANewConnection() {
        acquire(ann);
        assertThat(release(connect("ann"))).isEqualTo(LockOutcome.done(0));
    }

    @Test
    void keepsALockWhoseInnerReleaseMayHaveBeenRepeated() {
        acquire(ann);
        acquire(ann);
        release(ann);
        assertThat(release(connect("ann")).denial()).isPresent();
        assertThat(acquire(bob).denial()).isPresent();
        expire();
        assertThat(acquire(bob).denial()).isEmpty();
    }

    /** A client starts to renew only if it gets the count 1. */
    @Test
    void doesNotCountAnAcquisitionThatMayHaveBeenRepeated() {
        acquire(ann);
        assertThat(acquire(connect("ann"))).isEqualTo(LockOutcome.done(1));
    }

    @Test
    void countsExactlyAgainOnceTheNewSessionHasSettled() {
        acquire(ann);
        Claimant moved = connect("ann");
        state.apply(new Renew(NAME, moved, 1, true));
        assertThat(acquire(moved).count()).isEqualTo(2);
    }

    @Test
    void ignoresAReleaseThatArrivesAfterTheNextAcquisition() {
        acquire(ann);
        expire();
        acquire(connect("ann"));
        assertThat(release(ann).denial()).isPresent();
        assertThat(lock().lease()).isPresent();
    }

    @Test
    void limitsLocks() {
        for (int i = 0; i < LockState.LOCKS_MAX; i++) {
            state.apply(new Acquire(new LockName(NAME.type(), "k" + i), ann, 1, false));
        }
        assertThat(acquire(ann).refusal()).containsInstanceOf(Fault.TooLarge.class);
    }

    @Test
    void limitsWaiters() {
        for (int i = 0; i < LockState.WAITERS_MAX / LockState.QUEUE_MAX; i++) {
            LockName name = new LockName(NAME.type(), "k" + i);
            for (int j = 0; j <= LockState.QUEUE_MAX; j++) {
                state.apply(new Acquire(name, connect(""), 1, true));
            }
            assertThat(state.apply(new Acquire(name, ann, 1, true)).refusal())
                    .contains(
                            new Fault.Busy(
                                    new Phrase("the queue of the lock", "该锁的等待队列"),
                                    LockState.QUEUE_MAX));
        }
        acquire(ann);
        assertThat(acquire(bob).refusal())
                .contains(
                        new Fault.Busy(
                                new Phrase("the combined queue of all locks", "所有锁的等待队列"),
                                LockState.WAITERS_MAX));
    }

    private Claimant connect(String owner) {
        return new Claimant(owner, new Session(++connections, 0, state.view().lastNumber()));
    }

    private LockOutcome acquire(Claimant claimant) {
        return state.apply(new Acquire(NAME, claimant, 1_000, true));
    }

    private LockOutcome release(Claimant claimant) {
        return state.apply(new Unlock(NAME, claimant));
    }

    private void expire() {
        state.apply(new Expire(NAME, lock().number()));
    }

    private Lock lock() {
        return state.view().locks().get(NAME).orElseThrow();
    }
}
