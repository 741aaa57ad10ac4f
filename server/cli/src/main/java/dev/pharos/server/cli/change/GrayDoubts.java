package dev.pharos.server.cli.change;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.review.RequestDetail;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.service.effect.DeliveryService.Delivery;
import dev.pharos.server.service.effect.DeliveryService.GrayState;
import dev.pharos.server.service.effect.EffectService.Departure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Warns about gray releases that no client has, or whose clients have disappeared. Call it before
 * the gray release is promoted, because the promotion ends the gray release.
 */
public record GrayDoubts(NodeCommand command) {
    /** Warns about the gray releases of a configuration that have a matching name. */
    public void print(ConfigKey key, Predicate<String> grayNames) {
        print("/config/delivery", OpsClient.parameters(key), grayNames);
    }

    /** Warns about the gray release of a change request, if the request has one. */
    public void print(RequestSummary request) {
        if (request.gray().isPresent() && request.status().isPending()) {
            print(
                    "/request/delivery",
                    Map.of("id", String.valueOf(request.id())),
                    GrayRelease.AddressRule.NAME::equals);
        }
    }

    /** Looks up a change request, and warns about its gray release. */
    public void print(long requestId) {
        try {
            command.ops().findRequest(requestId).map(RequestDetail::summary).ifPresent(this::print);
        } catch (IOException _) {
            // The caller's next step needs the request too, and reports the failure.
        }
    }

    private void print(String path, Map<String, String> query, Predicate<String> grayNames) {
        try {
            Delivery delivery = command.ops().read(path, query).as(Delivery.class);
            delivery.grays().stream()
                    .filter(gray -> grayNames.test(gray.grayName()))
                    .flatMap(gray -> describe(gray).stream())
                    .forEach(command::note);
        } catch (IOException | InvalidJsonException failure) {
            command.note(
                    new Phrase(
                                    "pharos: warning: cannot check whether the clients"
                                            + " of the gray release are still running: {reason}")
                            .with("reason", Phrase.messageOf(failure)));
        }
    }

    /** Returns the warning about a gray release, or no lines if its clients are running. */
    public static List<Phrase> describe(GrayState gray) {
        if (!gray.isDoubtful()) {
            return List.of();
        }
        List<Phrase> lines = new ArrayList<>();
        int missing = gray.effect().missing();
        Phrase title =
                missing > 0
                        ? new Phrase(
                                        "pharos: warning: {count} of {all} clients"
                                                + " disappeared after they received the gray"
                                                + " release of {name}")
                                .with("count", missing)
                                .with("all", gray.effect().receivers())
                                .with("name", gray.name())
                        : new Phrase(
                                        "pharos: warning: no listener has the gray"
                                                + " release of {name} now, so nothing shows that"
                                                + " its content works")
                                .with("name", gray.name());
        lines.add(title);
        gray.effect().departures().stream()
                .filter(one -> !one.replaced())
                .map(GrayDoubts::describe)
                .forEach(lines::add);
        for (String node : gray.silentNodes()) {
            lines.add(
                    new Phrase("  node {node} does not answer, so the clients may be there")
                            .with("node", node));
        }
        return lines;
    }

    private static Phrase describe(Departure one) {
        Phrase line =
                new Phrase("  {address} received this content and disconnected {seconds} s later")
                        .with("address", one.ip())
                        .with("seconds", one.afterMillis() / 1_000);
        if (one.restarts() > 0) {
            return line.plus(
                    new Phrase("; it restarted and disconnected again {count} {count:time|times}")
                            .with("count", one.restarts()));
        }
        return one.withProxy()
                ? line.plus(new Phrase("; all clients of its proxy disconnected at that time"))
                : line;
    }
}
