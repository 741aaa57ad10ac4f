package dev.pharos.server.api.link;

import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACES;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.tls.TrustedCertificates;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The request parameters with the options of a link. A parameter that is left out keeps its value,
 * or gets its default in a new link.
 */
final class LinkParams {
    private static final int DEFAULT_PORT = 8848;
    private static final int PORT_MAX = 65_535;
    private static final int GRACE_SECONDS_MAX = 86_400;

    private static final Param<Optional<List<String>>> TO =
            text("to")
                    .about(
                            "The addresses of the other side, separated by commas. Each is"
                                    + " HOST:PORT, or a URL with the context path. Required for a"
                                    + " new link.")
                    .as(LinkParams::addresses)
                    .optional();
    private static final Param<Optional<String>> USER =
            raw("user")
                    .about("The user for logging in to the other side, or empty for no login.")
                    .as(String::strip)
                    .optional();
    private static final Param<Optional<String>> PASSWORD =
            raw("linkPassword")
                    .about(
                            "The password of that user. Send this parameter in the request body."
                                    + " The API never shows it again.")
                    .optional();
    private static final Param<Optional<String>> TRUST =
            raw("trust")
                    .about(
                            "The certificates to trust, in PEM format, or empty for the usual"
                                    + " certificate authorities.")
                    .as(LinkParams::certificates)
                    .optional();
    private static final Param<Optional<Link.Protocol>> PROTOCOL =
            text("protocol").oneOf(Link.Protocol.class).optional();
    private static final Param<Optional<Integer>> GRPC_OFFSET =
            text("grpcOffset")
                    .about(
                            "The gRPC port of the other side minus its HTTP port. The default is"
                                    + " 1000.")
                    .integer(-PORT_MAX, PORT_MAX)
                    .optional();
    private static final Param<Optional<Boolean>> GRPC_TLS =
            text("grpcTls").about("Whether gRPC uses TLS.").strictFlag().optional();
    private static final Param<Optional<List<String>>> SERVICES =
            raw("services")
                    .about(
                            "Comma-separated patterns such as orders* or GROUP@@*. Leave it empty"
                                    + " for all services.")
                    .as(CommaList::parse)
                    .optional();
    private static final Param<Optional<Link.Direction>> INSTANCES =
            text("instances").oneOf(Link.Direction.class).optional();
    private static final Param<Optional<Boolean>> FALLBACK =
            text("fallback")
                    .about(
                            "Whether a side gets copies of a service only while it has no healthy"
                                    + " instance of that service.")
                    .strictFlag()
                    .optional();
    private static final Param<Optional<Integer>> GRACE =
            text("graceSeconds")
                    .about(
                            "How long copies stay while the other side is unreachable. The default"
                                    + " is 180.")
                    .integer(0, GRACE_SECONDS_MAX)
                    .optional();
    private static final Param<Optional<Link.Direction>> CONFIGS =
            text("configurations").oneOf(Link.Direction.class).optional();
    private static final Param<Optional<String>> LOCAL_USER =
            raw("localUser")
                    .about(
                            "The user of this cluster as whom the link writes configurations."
                                    + " Needed for protected namespaces.")
                    .as(String::strip)
                    .optional();
    private static final Param<Optional<Boolean>> SEND_SECRETS =
            text("sendSecrets")
                    .about(
                            "Whether configurations that this cluster stores encrypted may be sent"
                                    + " to the other side.")
                    .strictFlag()
                    .optional();
    private static final Param<Optional<String>> SITE =
            text("site")
                    .about(
                            "The name that the copies on the other side show as their origin. The"
                                    + " default is pharos.")
                    .optional();

    /** A function that applies the given options to a link. */
    static final Param<UnaryOperator<Link>> OPTIONS =
            Param.of(
                    request -> link -> apply(request, link),
                    TO,
                    USER,
                    PASSWORD,
                    TRUST,
                    PROTOCOL,
                    GRPC_OFFSET,
                    GRPC_TLS,
                    NAMESPACES,
                    SERVICES,
                    INSTANCES,
                    FALLBACK,
                    GRACE,
                    CONFIGS,
                    LOCAL_USER,
                    SEND_SECRETS,
                    SITE);

    private LinkParams() {}

    private static Link apply(Request r, Link old) {
        return new Link(
                old.name(),
                old.id(),
                r.get(SITE).orElse(old.site()),
                connection(r, old.connection()),
                new Link.Scope(
                        r.get(NAMESPACES).orElse(old.scope().namespaces()),
                        r.get(SERVICES).orElse(old.scope().services())),
                new Link.Instances(
                        r.get(INSTANCES).orElse(old.instances().direction()),
                        r.get(FALLBACK).orElse(old.instances().isFallback()),
                        r.get(GRACE).orElse(old.instances().graceSeconds())),
                new Link.Configs(
                        r.get(CONFIGS).orElse(old.configs().direction()),
                        r.get(LOCAL_USER).orElse(old.configs().localUser()),
                        r.get(SEND_SECRETS).orElse(old.configs().sendsSecrets())));
    }

    /**
     * Applies the options for the connection. A new address needs the password again. Otherwise an
     * administrator could have it sent to any server.
     */
    private static Link.Connection connection(Request r, Link.Connection old) {
        List<String> addresses = r.get(TO).orElse(old.addresses());
        String user = r.get(USER).orElse(old.user());
        boolean keepsPassword = user.equals(old.user()) && old.addresses().containsAll(addresses);
        return new Link.Connection(
                addresses,
                user,
                r.get(PASSWORD).orElse(keepsPassword ? old.password() : ""),
                r.get(TRUST).orElse(old.trust()),
                r.get(PROTOCOL).orElse(old.protocol()),
                r.get(GRPC_OFFSET).orElse(old.grpcOffset()),
                r.get(GRPC_TLS).orElse(old.grpcTls()));
    }

    /**
     * Returns the base URL for an address. The scheme, the port and the context path are optional.
     * A path of {@code /} means no context path.
     */
    static String address(String text) {
        Phrase expected =
                new Phrase("HOST:PORT, or a URL such as https://HOST:PORT/nacos, without a login");
        Phrase shown = text.contains("@") ? new Phrase("an address with a login") : Phrase.of(text);
        try {
            URI url = new URI(text.contains("://") ? text : "http://" + text);
            boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            if (!isHttp
                    || url.getHost() == null
                    || url.getRawUserInfo() != null
                    || url.getRawQuery() != null
                    || url.getRawFragment() != null
                    || url.getPort() > PORT_MAX) {
                throw Field.invalid("to", shown, expected);
            }
            String path =
                    url.getRawPath().isEmpty() ? "/nacos" : url.getRawPath().replaceFirst("/$", "");
            int port = url.getPort() >= 0 ? url.getPort() : DEFAULT_PORT;
            return url.getScheme() + "://" + url.getHost() + ":" + port + path;
        } catch (URISyntaxException _) {
            throw Field.invalid("to", shown, expected);
        }
    }

    /**
     * Checks the certificates, and keeps nothing else. The same file may also contain a private
     * key, which must not be stored.
     */
    private static String certificates(String pem) {
        try {
            return TrustedCertificates.parse(pem.strip()).pem();
        } catch (IOException _) {
            throw Field.invalid(
                    "trust",
                    new Phrase("a text without a valid certificate"),
                    new Phrase("certificates in PEM format"));
        }
    }

    private static List<String> addresses(String list) {
        return CommaList.parse(list).stream().map(LinkParams::address).distinct().toList();
    }
}
