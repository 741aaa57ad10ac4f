package dev.pharos.server.api.review;

import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.review.ReviewParams.ID;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.effect.DeliveryService;
import dev.pharos.server.service.effect.DeliveryService.Delivery;
import dev.pharos.server.service.effect.EffectService;
import dev.pharos.server.service.review.RequestService;
import java.util.List;

/** Shows how many listeners have received a published configuration. */
public record DeliveryEndpoints(DeliveryService deliveries, RequestService requests)
        implements Endpoints {

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                USER,
                                "Counts the listeners that have the current content of a"
                                        + " configuration, and lists the outdated listeners")
                        .atOps("/config/delivery")
                        .takes(KEY)
                        .answers(
                                Delivery.class,
                                r -> deliveries.of(r.caller(), List.of(r.get(KEY)))),
                get(
                                USER,
                                "Shows how many listeners have the current content of each"
                                        + " configuration in a change request. Also lists the"
                                        + " listeners with outdated content")
                        .atOps("/request/delivery")
                        .takes(ID)
                        .answers(Delivery.class, this::ofRequest),
                get(
                                USER,
                                "Shows how many clients have received each recent"
                                        + " version of a configuration, and which of them"
                                        + " disconnected soon afterwards")
                        .atOps("/config/effect")
                        .takes(KEY)
                        .answers(
                                EffectService.Effects.class,
                                r -> deliveries.effects().of(r.caller(), r.get(KEY))));
    }

    private Delivery ofRequest(Request r) {
        return deliveries.of(r.caller(), requests.get(r.caller(), r.get(ID)).proposal().keys());
    }
}
