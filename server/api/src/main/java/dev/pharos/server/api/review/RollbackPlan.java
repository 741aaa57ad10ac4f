package dev.pharos.server.api.review;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.config.PastState;
import dev.pharos.server.service.rollback.RollbackPlanner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The differences between a namespace and its state at a former time.
 *
 * @param changes the changes that fit into one change request
 * @param unknown the configurations that do not go back, or go back only in part
 * @param remaining the number of changes that need further change requests, at most
 * @param mayLackDeleted whether the history may lack configurations that were deleted since that
 *     time. A warning gives the reason.
 */
public record RollbackPlan(
        Namespace namespaceId,
        Instant to,
        List<Step> changes,
        List<Doubt> unknown,
        int remaining,
        boolean mayLackDeleted,
        List<Warning> warnings) {

    /**
     * The change of one configuration.
     *
     * @param users the users who have changed the configuration since that time
     * @param hasGray whether the configuration has a gray release. A removal ends the gray release,
     *     and other changes keep it.
     * @param edit the entry for the body that creates the change request
     * @param part the changes with the same number can be published without the other changes
     */
    @JsonTypeName("RollbackStep")
    public record Step(
            @JsonUnwrapped RequestDetail.Change change,
            List<String> users,
            boolean hasGray,
            Edit edit,
            int part) {

        static Step of(RollbackPlanner.Step step) {
            ConfigChange change = step.change();
            Edit edit =
                    step.past().state() instanceof PastState.InRow(long row)
                            ? Edit.restoring(change.key(), row, md5(change.after()))
                            : Edit.removal(change.key());
            return new Step(
                    RequestDetail.Change.of(change, Set.of()),
                    step.past().users(),
                    step.hasGray(),
                    edit.basedOn(md5(change.before()))
                            .expecting(Optional.of(step.digest()), Optional.empty()),
                    step.part());
        }

        private static String md5(Optional<ConfigChange.Version> version) {
            return version.map(one -> one.content().md5()).orElse(ConfigContent.NO_MD5);
        }
    }

    /** A configuration whose former state the history cannot tell, or cannot restore. */
    @JsonTypeName("RollbackDoubt")
    public record Doubt(@JsonUnwrapped ConfigName name, PastState.Cause cause, Phrase reason) {}

    /** A fact that the operator should know before the rollback. */
    @JsonTypeName("RollbackWarning")
    public record Warning(Phrase text) {}

    static RollbackPlan of(RollbackPlanner.Selection selection, RollbackPlanner.Plan plan) {
        return new RollbackPlan(
                selection.namespace(),
                plan.to(),
                plan.steps().stream().map(Step::of).toList(),
                plan.doubts().stream()
                        .map(
                                one ->
                                        new Doubt(
                                                ConfigName.of(one.key()),
                                                one.why().cause(),
                                                one.why().reason()))
                        .toList(),
                plan.remaining(),
                plan.mayLackDeleted(),
                plan.warnings().stream().map(Warning::new).toList());
    }
}
