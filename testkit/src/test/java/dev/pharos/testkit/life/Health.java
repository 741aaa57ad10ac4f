package dev.pharos.testkit.life;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Judges whether the machines of a site are one healthy cluster. */
final class Health {
    private static final String DRAIN = "/v3/admin/core/cluster/drain";
    private static final Duration SPREAD = Duration.ofSeconds(10);

    private final Site site;
    private final Api api;
    private final Ledger ledger;

    Health(Site site, Api api, Ledger ledger) {
        this.site = site;
        this.api = api;
        this.ledger = ledger;
    }

    /** Returns the first thing that is wrong. The checks that only read come first. */
    Optional<String> problem() {
        return atAnyNode(this::statusProblem)
                .or(() -> atAnyNode(this::readinessProblem))
                .or(() -> atAnyNode(this::listProblem))
                .or(this::writeProblem)
                .or(this::drainProblem);
    }

    private Optional<String> atAnyNode(Function<Machine, Optional<String>> check) {
        return site.machines().stream().map(check).flatMap(Optional::stream).findFirst();
    }

    /** The status must show each machine once, and one leader among followers. */
    private Optional<String> statusProblem(Machine machine) {
        List<JsonNode> members = api.members(machine);
        int count = site.machines().size();
        List<String> roles =
                members.stream().map(one -> one.at("/extendInfo/role").asText()).toList();
        String addresses = members.stream().map(one -> one.path("address")).toList().toString();
        boolean isRight =
                !machine.runsStandalone()
                        && members.size() == count
                        && site.namedIn(addresses).size() == count
                        && members.stream().allMatch(one -> one.path("state").asText().equals("UP"))
                        && Collections.frequency(roles, "LEADER") == 1
                        && Collections.frequency(roles, "FOLLOWER") == count - 1;
        return unless(
                isRight,
                "the machines are %s, but the status of %s shows %s as %s"
                        .formatted(site.machines(), machine, addresses, roles));
    }

    private Optional<String> readinessProblem(Machine machine) {
        Api.Reply reply = api.get(machine, "/v1/console/health/readiness");
        return unless(reply.isOk(), machine + " is not ready: " + reply)
                .or(
                        () ->
                                unless(
                                        acceptsGrpc(machine),
                                        "the gRPC port of " + machine + " is closed"));
    }

    private static boolean acceptsGrpc(Machine machine) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(machine.ip(), Machine.GRPC_PORT), 2000);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** {@code pharos cluster check} must find no mistake, and no member that joins or leaves. */
    private Optional<String> listProblem(Machine machine) {
        Api.Reply reply = api.callAsOperator(machine, "POST", "/v3/admin/core/cluster/check");
        JsonNode preview = reply.json().path("data");
        boolean isRight =
                preview.path("members").asInt() == site.machines().size()
                        && preview.path("mistakes").isEmpty()
                        && preview.path("nodes").findValuesAsText("change").stream()
                                .allMatch("stays"::equals);
        return unless(isRight, "cluster check at " + machine + " says " + reply);
    }

    private Optional<String> writeProblem() {
        int mark = ledger.mark();
        return atAnyNode(ledger::write).or(() -> missingWrites(mark));
    }

    /** Gives the nodes time to serve the writes from a mark on, and names those that they lack. */
    Optional<String> missingWrites(int mark) {
        Function<Machine, Optional<String>> check =
                machine -> {
                    List<String> missing = ledger.missingAt(machine, mark);
                    return unless(missing.isEmpty(), machine + " does not serve " + missing);
                };
        try {
            return Awaitility.await()
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(500))
                    .atMost(SPREAD)
                    .until(() -> atAnyNode(check), Optional::isEmpty);
        } catch (ConditionTimeoutException _) {
            return atAnyNode(check);
        }
    }

    /** Begins and ends the drain of a follower. A drain of the leader would cost an election. */
    private Optional<String> drainProblem() {
        return site.machines().stream()
                .filter(machine -> !api.leads(machine))
                .findFirst()
                .flatMap(this::drainProblem);
    }

    private Optional<String> drainProblem(Machine machine) {
        Api.Reply reply = api.callAsOperator(machine, "POST", DRAIN);
        api.callAsOperator(machine, "DELETE", DRAIN);
        JsonNode state = reply.json().path("data");
        boolean isAllowed =
                state.has("drained")
                        && state.path("warning").asText().isEmpty()
                        && !state.path("holdsMajority").asBoolean();
        return unless(isAllowed, "drain at " + machine + " says " + reply);
    }

    private static Optional<String> unless(boolean isRight, String problem) {
        return isRight ? Optional.empty() : Optional.of(problem);
    }
}
