package dev.pharos.core.lock;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import java.util.Optional;

/**
 * The result of a lock command.
 *
 * @param denial the reason why the request was not granted, for example "the lock is taken", or
 *     empty if it was granted. A denial is a normal answer.
 * @param count how many times the caller now holds the lock
 * @param position the caller's position in the wait queue, starting at 0, or -1 if the caller is
 *     not waiting
 * @param refusal an error, such as a full wait queue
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
