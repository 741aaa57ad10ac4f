package dev.pharos.server.state;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.MemberLevels.Member;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Keeps a command out of the log until every member can read it. A level that the log has used
 * stays open, so a member that is away later stops no writes. Thread: any; never blocks.
 *
 * @param state knows the level that the log has used
 */
public record LevelGate(MemberLevels members, StateMachines state) {
    /** Returns why commands of a level are refused now, naming each member that it waits for. */
    public Optional<Fault> refusal(FeatureLevel level) {
        List<String> reasons = missing(level).stream().map(LevelGate::reason).toList();
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Fault.Unavailable(
                                "no " + level.features() + " yet: " + String.join(", ", reasons),
                                "upgrade and start all nodes of the cluster"));
    }

    /** Returns whether a level waits for a member that has reported a lower one. */
    public boolean awaitsUpgrade(FeatureLevel level) {
        return missing(level).stream().anyMatch(one -> one.level().isPresent());
    }

    /** Returns a log that refuses the commands which this gate keeps out. */
    public CommandLog guard(CommandLog log) {
        return new CommandLog() {
            @Override
            public <O extends Outcome> CompletionStage<O> append(Command<O> command) {
                FeatureLevel level = command.declaration().level();
                if (level.number() <= state.level().get()) {
                    return log.append(command);
                }
                // A node that has just joined knows the members only after a barrier.
                return check(level)
                        .thenCompose(_ -> log.barrier())
                        .thenCompose(_ -> check(level))
                        .thenCompose(_ -> log.append(command));
            }

            @Override
            public CompletionStage<Void> barrier() {
                return log.barrier();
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

    private static String reason(Member member) {
        return "the node "
                + member.name()
                + (member.level().isPresent()
                        ? " runs an earlier release"
                        : " has not said yet which release it runs");
    }
}
