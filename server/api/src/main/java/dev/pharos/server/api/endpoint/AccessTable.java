package dev.pharos.server.api.endpoint;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.service.Refusal;
import dev.pharos.server.spi.TrustedNetworks;
import dev.pharos.server.spi.login.LoginReport;
import dev.pharos.server.spi.login.RefusalCause;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a request is served without a login, over HTTP and gRPC. The first matching row
 * wins. {@code docs/reference/security.md} shows the table with the same row numbers.
 *
 * @param clients whether applications must log in
 * @param admin whether operators' requests need a login, apart from the console API v3
 * @param console whether the console API v3 needs a login
 */
public record AccessTable(
        LoginReport.Mode clients, boolean admin, boolean console, TrustedNetworks networks) {
    private static final int SHOWN_MAX = 100;

    private static final LoginNeed BY_SETTING =
            new LoginNeed(
                    RefusalCause.LOGIN,
                    new Phrase(
                            "user not found: log in first. Give an SDK a user name"
                                    + " and a password. For a script, create an API token with"
                                    + " `pharos token create`, and send it in the header"
                                    + " 'Authorization: Bearer TOKEN'"),
                    Refusal.NO_LOGIN);
    private static final LoginNeed OF_OPERATOR =
            new LoginNeed(
                    RefusalCause.LOGIN,
                    new Phrase(
                            "user not found: log in first. This is an administrative"
                                    + " request, so it needs a login. Give an SDK a user name"
                                    + " and a password. For a script, create an API token with"
                                    + " `pharos token create`, and send it in the header"
                                    + " 'Authorization: Bearer TOKEN'"),
                    Refusal.NO_LOGIN);

    /**
     * The place that a request comes from.
     *
     * @param forwarded the entries of the request's forwarding headers
     * @param foreignPage the origin of the web page that has sent the request, unless that origin
     *     is this node or is allowed
     */
    public record Source(
            InetAddress connection, List<String> forwarded, Optional<String> foreignPage) {}

    /**
     * The reason why a request is not served without a login.
     *
     * @param message the error for the caller, which says what to do
     * @param summary the short form for the login report
     * @param untrusted the address outside the trusted networks, if that is the cause
     */
    public record LoginNeed(
            RefusalCause cause, Phrase message, Phrase summary, Optional<String> untrusted) {
        LoginNeed(RefusalCause cause, Phrase message, Phrase summary) {
            this(cause, message, summary, Optional.empty());
        }
    }

    /** Returns why a request needs a login, or empty if it is served without a login. */
    public Optional<LoginNeed> loginNeed(Access access, Api api, Source source) {
        if (access == Access.ANYONE) {
            return Optional.empty();
        }
        if (source.foreignPage().isPresent()) {
            return source.foreignPage().map(AccessTable::ofPage);
        }
        Optional<String> untrusted = untrustedAddress(source);
        if (untrusted.isPresent()) {
            return untrusted.map(AccessTable::ofAddress);
        }
        return switch (access) {
            case ANYONE, NEIGHBOUR -> Optional.empty();
            case MEMBERS, APPLICATION ->
                    requiresLogin(api) ? Optional.of(BY_SETTING) : Optional.empty();
            case USER, ADMIN -> servesOperators(api) ? Optional.empty() : Optional.of(OF_OPERATOR);
            case ALWAYS_ADMIN -> Optional.of(OF_OPERATOR);
        };
    }

    /** Returns whether the report-only mode must check a request that is served without a login. */
    public boolean isReported(Access access, Api api) {
        return clients == LoginReport.Mode.REPORT_ONLY
                && access != Access.ANYONE
                && access != Access.NEIGHBOUR
                && api != Api.CONSOLE_V3;
    }

    /** Returns whether the setting of an API requires a login for all its requests. */
    private boolean requiresLogin(Api api) {
        return switch (api) {
            case AUTH_V1, AUTH_V3 -> admin || console;
            case ADMIN_V3 -> admin;
            case CONSOLE_V3 -> console;
            case NAMING_V1,
                    CONFIG_V1,
                    CONSOLE_V1,
                    LOADER_V2,
                    CONSOLE_V2,
                    V2,
                    CLIENT_V3,
                    PROMETHEUS,
                    OTHER ->
                    clients == LoginReport.Mode.ENFORCED;
        };
    }

    private boolean servesOperators(Api api) {
        return !requiresLogin(api)
                && (api == Api.CONSOLE_V3 || (!admin && clients != LoginReport.Mode.ENFORCED));
    }

    /** A forwarded entry that is not an address counts as untrusted, because it hides a caller. */
    private Optional<String> untrustedAddress(Source source) {
        if (!networks.contains(source.connection())) {
            return Optional.of(source.connection().getHostAddress());
        }
        for (String entry : source.forwarded()) {
            if (address(entry).filter(networks::contains).isEmpty()) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Returns the address in an entry, which may have a port or the zone of an IPv6 address. */
    private static Optional<InetAddress> address(String entry) {
        String withoutZone = entry.indexOf('%') < 0 ? entry : entry.replaceFirst("%[^\\]]*", "");
        return IpAddressParser.parse(withoutZone).map(InetAddress::ofLiteral);
    }

    private static LoginNeed ofPage(String origin) {
        return new LoginNeed(
                RefusalCause.ORIGIN,
                new Phrase(
                                "user not found: log in first. The request comes from a web page"
                                        + " whose origin ({origin}) is not allowed. To serve that"
                                        + " page without a login, add its origin to"
                                        + " pharos.http.origins")
                        .with("origin", shown(origin)),
                new Phrase("no login; sent by a web page at {origin}")
                        .with("origin", shown(origin)));
    }

    private static LoginNeed ofAddress(String address) {
        return new LoginNeed(
                RefusalCause.NETWORK,
                new Phrase(
                                "user not found: log in first. The address {address} is outside"
                                        + " the trusted networks. To serve that address without a"
                                        + " login, add its network to"
                                        + " pharos.auth.trusted-networks, as in"
                                        + " 'default,NETWORK'")
                        .with("address", shown(address)),
                new Phrase("no login, and {address} is outside the trusted networks")
                        .with("address", shown(address)),
                Optional.of(shown(address)));
    }

    private static String shown(String sent) {
        return sent.substring(0, Math.min(sent.length(), SHOWN_MAX));
    }
}
