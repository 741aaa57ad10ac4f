package dev.pharos.server.service.link;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.configs.ConfigPlan;
import dev.pharos.server.service.link.side.CopyRules;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.Parallel;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.service.link.side.Survey;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkStatus.Names;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * The items that a new link would copy.
 *
 * @param server the product and the address of the other side
 * @param from the items that would be copied from the other side
 * @param to the items that would be copied to the other side
 * @param problemCount the number of problems that need action
 * @param problems the first items that the link would not copy
 * @param mayShareDatabase whether both sides have the same configurations, and this cluster uses a
 *     database
 */
public record LinkPreview(
        Phrase server,
        Flow from,
        Flow to,
        int equalConfigurations,
        boolean mayShareDatabase,
        int problemCount,
        List<LinkProblem> problems) {
    /** The items that would be copied in one direction. */
    @JsonTypeName("LinkFlow")
    public record Flow(Names namespaces, Names services, int instances, Names configurations) {}

    /** Collects the instances of one direction. Thread-safe. */
    private static final class Collected {
        private final Set<ServiceName> services = ConcurrentHashMap.newKeySet();
        private final AtomicInteger instances = new AtomicInteger();

        void add(ServiceName service, List<Instance> copies) {
            if (!copies.isEmpty()) {
                services.add(service);
                instances.addAndGet(copies.size());
            }
        }

        Flow flow(Survey survey, ConfigPlan plan, boolean imports) {
            Set<Namespace> used =
                    services.stream().map(ServiceName::namespace).collect(Collectors.toSet());
            List<NamespaceDefinition> missing =
                    plan.missingNamespaces(survey.definedThere(), used, imports);
            return new Flow(
                    Names.of(missing.stream().map(one -> one.namespace().id()).toList()),
                    Names.of(services),
                    instances.get(),
                    Names.of(
                            plan.steps().stream()
                                    .filter(step -> step.imports() == imports)
                                    .map(step -> step.key().toString())
                                    .toList()));
        }
    }

    /** Reads both sides, and changes nothing. Blocks. */
    static LinkPreview of(ThisSide here, OtherSide other, Link link) throws IOException {
        Survey survey = Survey.take(here, other, link, other.namespacesOfServices());
        Queue<LinkProblem> problems = new ConcurrentLinkedQueue<>(survey.problems());
        Collected imports = new Collected();
        Collected exports = new Collected();
        Parallel.each(
                here.runtime(),
                survey.services().entrySet(),
                entry -> {
                    ServiceName service = entry.getKey();
                    List<Instance> ours = here.instancesOf(service);
                    try {
                        List<Instance> theirs =
                                entry.getValue().all() == 0 ? List.of() : other.instances(service);
                        imports.add(service, CopyRules.imports(link, service, ours, theirs));
                        exports.add(service, CopyRules.exports(link, service, ours, theirs));
                    } catch (RefusedException e) {
                        problems.add(LinkProblem.unreadable(service, e));
                    }
                });
        ConfigPlan plan = ConfigPlan.preview(here, other, new LinkView.Entry(link, 0), survey);
        problems.addAll(plan.allProblems());
        boolean mayShare =
                here.hasDatabase()
                        && plan.equal > 0
                        && plan.steps().isEmpty()
                        && plan.allProblems().isEmpty();
        return new LinkPreview(
                other.description(),
                imports.flow(survey, plan, true),
                exports.flow(survey, plan, false),
                plan.equal,
                mayShare,
                LinkProblem.countActionable(problems),
                LinkProblem.first(problems));
    }
}
