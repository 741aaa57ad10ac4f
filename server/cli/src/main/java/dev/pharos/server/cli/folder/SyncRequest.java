package dev.pharos.server.cli.folder;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.api.review.RequestDetail;
import dev.pharos.server.api.review.RequestDetail.ChangedVersion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the unfinished change request of an earlier sync with the plan of this sync.
 *
 * @param isSelected whether a configuration belongs to this sync. The request keeps all others.
 */
public record SyncRequest(RequestDetail earlier, SyncPlan plan, Predicate<ConfigKey> isSelected) {
    /** Returns whether the request proposes exactly the planned changes, and can be published. */
    public boolean isCurrent() {
        return proposed().equals(planned()) && !earlier.summary().outdated();
    }

    /** Returns whether the request proposes a change that the folder no longer has. */
    public boolean contradictsFolder() {
        return !planned().entrySet().containsAll(proposed().entrySet());
    }

    private Map<ConfigKey, String> proposed() {
        return earlier.changes().stream()
                .filter(one -> isSelected.test(key(one)))
                .collect(
                        Collectors.toMap(
                                this::key,
                                one ->
                                        one.after()
                                                .map(ChangedVersion::md5)
                                                .orElse(ConfigContent.NO_MD5)));
    }

    private Map<ConfigKey, String> planned() {
        return plan.differences().stream()
                .collect(
                        Collectors.toMap(
                                SyncPlan.Difference::key,
                                one ->
                                        one.after()
                                                .map(ConfigContent::md5)
                                                .orElse(ConfigContent.NO_MD5)));
    }

    /** Returns the edits that make the request propose the planned changes. */
    public List<Edit> revision() {
        Set<ConfigKey> planned =
                plan.differences().stream()
                        .map(SyncPlan.Difference::key)
                        .collect(Collectors.toSet());
        Stream<Edit> dropped =
                earlier.keys().stream()
                        .filter(isSelected)
                        .filter(key -> !planned.contains(key))
                        .map(Edit::dropping);
        return Stream.concat(plan.edits().stream(), dropped).toList();
    }

    private ConfigKey key(RequestDetail.Change change) {
        return change.name().in(earlier.summary().namespaceId());
    }
}
