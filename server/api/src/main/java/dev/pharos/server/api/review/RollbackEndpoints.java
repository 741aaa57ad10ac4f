package dev.pharos.server.api.review;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.Field.list;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.config.ConfigBodies;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.service.rollback.RollbackPlanner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Plans the rollback of a namespace to a former time. */
public record RollbackEndpoints(RollbackPlanner planner, ConfigBodies bodies) implements Endpoints {

    private static final Param<RollbackPlanner.Target> TO =
            Param.of(
                    text("to")
                            .about(
                                    "the time in ISO 8601 with its offset; the changes at this time"
                                            + " and later are undone")
                            .instant()
                            .optional(),
                    text("toEntry")
                            .about(
                                    "instead of a time, the number of the first history entry that"
                                            + " is undone")
                            .longInteger()
                            .optional(),
                    RollbackEndpoints::target);
    private static final Param<Optional<String>> GROUP =
            text("groupName").about("the default is all groups").optional();
    private static final Param<Optional<String>> AUTHOR =
            text("user")
                    .about("selects the configurations that this user has changed since that time")
                    .optional();
    private static final Param<List<String>> NAMES =
            list("dataIds")
                    .about(
                            "a comma-separated list of DATA_ID or GROUP/DATA_ID; the"
                                    + " default is all configurations")
                    .as(CommaList::parse)
                    .or(List.of());

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                USER,
                                "Shows how a namespace differs from its state at a"
                                        + " former time, with the edits of a change request that"
                                        + " restores that state")
                        .atOps("/config/rollback")
                        .takes(NAMESPACE, TO, GROUP, AUTHOR, NAMES)
                        .returns(Form.ONE, RollbackPlan.class)
                        .loadsHistory()
                        .blocking(this::plan));
    }

    private HttpResponse plan(Request r) {
        var selection =
                new RollbackPlanner.Selection(
                        r.get(NAMESPACE), r.get(TO), r.get(GROUP), r.get(AUTHOR), r.get(NAMES));
        RollbackPlanner.Plan plan = planner.plan(r.caller(), selection);
        long bytes = plan.steps().stream().mapToLong(step -> step.change().bytes()).sum();
        return bodies.result(r.call(), bytes, RollbackPlan.of(selection, plan));
    }

    private static RollbackPlanner.Target target(Optional<Instant> time, Optional<Long> entry) {
        if (time.isPresent() == entry.isPresent()) {
            throw FaultException.invalid(
                    "to",
                    time.map(Instant::toString).orElse(""),
                    new Phrase("either to or toEntry"));
        }
        return time.isPresent()
                ? new RollbackPlanner.Target.Time(time.get())
                : new RollbackPlanner.Target.Entry(entry.orElseThrow());
    }
}
