package dev.pharos.core.lock;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import java.util.Optional;

/**
 * The result of a lock command.
 *
 * @param denial the reason why the request was not granted, such as that the lock is taken, or
 *     empty if it was granted. A denial is a normal answer, whereas a {@code refusal} is an error,
 *     such as a full queue.
 * @param count the number of acquisitions that the claimant has not released yet
 * @param position the claimant's position in the queue, starting at 0, or -1 if the claimant is not
 *     waiting
 */
public record LockOutcome(Optional<String> denial, int count, int position, Optional<Fault> refusal)
        implements Outcome {
    static LockOutcome done(int count) {
        return new LockOutcome(Optional.empty(), count, -1, Optional.empty());
    }

    static LockOutcome denied(String why, int position) {
        return new LockOutcome(Optional.of(why), 0, position, Optional.empty());
    }

    static LockOutcome refused(Fault fault) {
        return new LockOutcome(Optional.of(fault.message()), 0, -1, Optional.of(fault));
    }
}
