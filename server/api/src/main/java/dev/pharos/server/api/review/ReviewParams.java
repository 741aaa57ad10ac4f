package dev.pharos.server.api.review;

import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.service.review.GrayService;
import java.util.List;
import java.util.Optional;

/** The parameters that several endpoints in this package share. */
final class ReviewParams {

    static final Param<Long> ID =
            text("id").about("the id of the change request").longInteger().required();

    static final Param<Optional<Integer>> REVISION =
            text("revision")
                    .about(
                            "the expected revision of the change request; the call fails if the"
                                    + " change request has a different revision")
                    .integer()
                    .optional();

    static final Param<GrayRelease.AddressRule> RULE =
            Param.of(
                    text("addresses")
                            .about("the comma-separated IP addresses of the clients")
                            .as(ReviewParams::addresses)
                            .or(List.of()),
                    text("percent")
                            .about(
                                    "the percentage of client addresses that get the gray release."
                                            + " If you raise the percentage, clients that already"
                                            + " have the gray release keep it")
                            .integer(1, 100)
                            .optional(),
                    GrayService::rule);

    private ReviewParams() {}

    /**
     * Parses a list of IP addresses. An invalid address is refused, because it would silently match
     * no client.
     */
    private static List<String> addresses(String list) {
        return CommaList.parse(list.replaceAll("\\s", ",")).stream().map(ReviewParams::ip).toList();
    }

    private static String ip(String text) {
        return IpAddressParser.parse(text)
                .orElseThrow(() -> Field.invalid("addresses", text, new Phrase("IP addresses")));
    }
}
