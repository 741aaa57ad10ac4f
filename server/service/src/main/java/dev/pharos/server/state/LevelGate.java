package dev.pharos.server.state;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.MemberLevels.Member;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Refuses a command until all members of the cluster run a release that supports the command's
 * {@link FeatureLevel}.
 *
 * <p>Once the Raft log contains a command of some level, that level is always allowed, even while a
 * member is unreachable. Thread-safe and non-blocking.
 *
 * @param state the state machines, which know the highest level in the Raft log
 */
public record LevelGate(MemberLevels members, StateMachines state) {
    /**
     * Returns the reason why commands of a level are refused now, or empty if they are allowed. The
     * reason names each member that is not known to support the level.
     */
    public Optional<Fault> refusal(FeatureLevel level) {
        List<Phrase> reasons = missing(level).stream().map(LevelGate::reason).toList();
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Fault.Unavailable(
                                new Phrase("the cluster cannot use {features} yet: {list}")
                                        .with("features", level.features())
                                        .with("list", Phrase.list(reasons)),
                                new Phrase("upgrade and start all nodes of the cluster")));
    }

    /** Wraps a command log so that it refuses a command if any member cannot read that command. */
    public CommandLog guard(CommandLog log) {
        return new CommandLog() {
            @Override
            public <O extends Outcome> CompletionStage<O> append(
                    Command<O> command, Deadline deadline) {
                FeatureLevel level = command.declaration().level();
                if (level.number() <= state.level().get()) {
                    return log.append(command, deadline);
                }
                return confirm(level, deadline).thenCompose(_ -> log.append(command, deadline));
            }

            private CompletionStage<Void> confirm(FeatureLevel level, Deadline deadline) {
                // Checks twice. A node that has just joined may not know all members at the first
                // check. After the barrier, it knows them all.
                return check(level)
                        .thenCompose(_ -> log.barrier(deadline))
                        .thenCompose(_ -> check(level));
            }

            @Override
            public CompletionStage<Void> barrier(Deadline deadline) {
                return log.barrier(deadline);
            }

            @Override
            public void close() {
                log.close();
            }
        };
    }

    private CompletionStage<Void> check(FeatureLevel level) {
        Optional<Fault> refusal = refusal(level);
        return refusal.isPresent()
                ? CompletableFuture.failedStage(new FaultException(refusal.get()))
                : CompletableFuture.completedStage(null);
    }

    private List<Member> missing(FeatureLevel level) {
        return level.number() <= state.level().get()
                ? List.of()
                : members.others().stream()
                        .filter(one -> one.level().orElse(0) < level.number())
                        .toList();
    }

    private static Phrase reason(Member member) {
        return new Phrase("the node {name}{state}")
                .with("name", member.name())
                .with(
                        "state",
                        (member.level().isPresent()
                                ? new Phrase(" runs an earlier release")
                                : new Phrase(" has not yet reported which release it runs")));
    }
}
