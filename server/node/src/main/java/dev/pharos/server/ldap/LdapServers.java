package dev.pharos.server.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import com.unboundid.ldap.sdk.NameResolver;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.ldap.ServerOrder.Server;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.tls.TrustFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * Opens connections to the servers of a directory. Each connection serves only one login, so it
 * cannot become stale or keep the identity of an earlier user.
 *
 * <p>The class is thread-safe, and its methods block.
 */
final class LdapServers {
    private static final String LOOPBACK = "(?i)localhost|127(\\.\\d+){3}|::1";

    private final LdapSettings.Servers settings;
    private final Findings findings;
    private final NameResolver names;
    private final ServerOrder order;
    private final List<LDAPURL> urls = new ArrayList<>();
    private final SSLSocketFactory tls;

    /** Sends requests on a connection that is bound as the search account. */
    interface Requests<T> {
        T send(LDAPConnection connection) throws LDAPException;
    }

    LdapServers(LdapSettings.Servers settings, Findings findings, NameResolver names)
            throws IOException {
        this.names = names;
        this.order = new ServerOrder(findings);
        this.settings = settings;
        this.findings = findings;
        try {
            Optional<TrustFile> trusted = settings.trusted();
            SSLContext context =
                    trusted.isPresent() ? trusted.get().context() : SSLContext.getDefault();
            this.tls = context.getSocketFactory();
            for (String url : settings.urls()) {
                urls.add(new LDAPURL(url));
            }
        } catch (GeneralSecurityException | LDAPException e) {
            throw new PhrasedException(
                    new Phrase("the LDAP settings cannot be used: {reason}")
                            .with("reason", Phrase.messageOf(e)),
                    e);
        }
        for (LDAPURL url : urls) {
            if (!isLdaps(url) && !settings.usesStartTls() && !host(url).matches(LOOPBACK)) {
                findings.report(FindingKind.LDAP_IN_CLEAR.at(url.toString()));
            }
        }
    }

    /**
     * Sends requests to the first server that answers, and returns the result. Throws an {@code
     * Unavailable} fault if all servers fail.
     */
    <T> T ask(Requests<T> requests) {
        Set<Phrase> causes = new ConcurrentSkipListSet<>(Comparator.comparing(Phrase::english));
        List<Server> left = new CopyOnWriteArrayList<>(order.sorted(resolve(causes)));
        BiConsumer<Server, Phrase> failed =
                (server, cause) -> {
                    left.remove(server);
                    causes.add(cause);
                    order.failed(server, cause);
                };
        while (!left.isEmpty()) {
            var winner = StaggeredAttempts.connect(List.copyOf(left), one -> open(one, failed));
            if (winner.isPresent()) {
                // Send the user's password to only one server at a time, so that a typo counts only
                // once towards an account lockout.
                try (LDAPConnection connection = winner.get().connection()) {
                    T result = requests.send(connection);
                    order.succeeded(winner.get().server());
                    return result;
                } catch (LDAPException e) {
                    failed.accept(
                            winner.get().server(),
                            new Phrase("looking up the user: {reason}")
                                    .with("reason", describe(e)));
                }
            }
        }
        throw FaultException.unavailable(
                new Phrase("the LDAP directory cannot be used ({list})")
                        .with("list", Phrase.clauses(List.copyOf(causes))),
                new Phrase("try again later, or use a local account"));
    }

    /**
     * Resolves the host names of the LDAP URLs, and returns one {@link Server} for each IP address.
     * For each host name that cannot be resolved, it adds an error to {@code causes}.
     */
    private List<Server> resolve(Set<Phrase> causes) {
        List<Server> servers = new ArrayList<>();
        for (LDAPURL url : urls) {
            try {
                List<InetAddress> addresses = List.of(names.getAllByName(host(url)));
                addresses.forEach(address -> servers.add(new Server(url, address, addresses)));
            } catch (UnknownHostException _) {
                Phrase cause =
                        new Phrase("the name {host} cannot be resolved").with("host", host(url));
                causes.add(cause);
                findings.report(
                        FindingKind.LDAP_UNAVAILABLE.at(url.toString()).with("cause", cause));
            }
        }
        return servers;
    }

    /**
     * Connects to a server, and binds as the search account. If that fails, it passes the cause to
     * {@code failed} and returns empty.
     */
    private Optional<LDAPConnection> open(Server server, BiConsumer<Server, Phrase> failed) {
        LDAPURL url = server.url();
        SocketFactory sockets =
                isLdaps(url)
                        ? new LdapsSocketFactory(tls, timeoutMillis())
                        : SocketFactory.getDefault();
        LDAPConnection connection = new LDAPConnection(sockets, options());
        Phrase step = new Phrase("connecting: {reason}");
        try {
            connection.connect(host(url), server.address(), url.getPort(), timeoutMillis());
            if (settings.usesStartTls() && !isLdaps(url)) {
                step = new Phrase("StartTLS: {reason}");
                startTls(connection);
            }
            step = new Phrase("binding with nacos.core.auth.ldap.userDn: {reason}");
            bindForSearch(connection);
            return Optional.of(connection);
        } catch (LDAPException e) {
            connection.close();
            failed.accept(server, step.with("reason", describe(e)));
            return Optional.empty();
        }
    }

    /** Binds a connection as the account that searches for users. */
    void bindForSearch(LDAPConnection connection) throws LDAPException {
        String dn = settings.bindDn();
        connection.bind(dn, dn.isEmpty() ? "" : settings.bindPassword());
    }

    private void startTls(LDAPConnection connection) throws LDAPException {
        var result = connection.processExtendedOperation(new StartTLSExtendedRequest(tls));
        if (!result.getResultCode().equals(ResultCode.SUCCESS)) {
            throw new LDAPException(result);
        }
    }

    private LDAPConnectionOptions options() {
        LDAPConnectionOptions options = new LDAPConnectionOptions();
        options.setConnectTimeoutMillis(timeoutMillis());
        options.setResponseTimeoutMillis(timeoutMillis());
        options.setUseSynchronousMode(true); // avoids a reader thread for each connection
        // Do not follow referrals, which could send passwords to an arbitrary server.
        options.setFollowReferrals(false);
        options.setSSLSocketVerifier(new HostNameSSLSocketVerifier(true));
        return options;
    }

    private int timeoutMillis() {
        return Math.toIntExact(settings.timeout().toMillis());
    }

    private static boolean isLdaps(LDAPURL url) {
        return url.getScheme().equals("ldaps");
    }

    /**
     * Describes a failure by its result code and its innermost message. The LDAP SDK's outer
     * exceptions only repeat that message.
     */
    private static Phrase describe(LDAPException failure) {
        Throwable cause = StageFailures.root(failure);
        String code = failure.getResultCode().getName();
        String message = Objects.requireNonNullElse(cause.getMessage(), code).strip();
        return ForeignText.of(
                message.equals(code) ? code : code + ": " + message.replaceAll("\\p{Cntrl}", ""),
                cause);
    }

    /**
     * Returns the host of a URL. It is never null, because URLs without a host are rejected when
     * the settings are read.
     */
    private static String host(LDAPURL url) {
        return Objects.requireNonNull(url.getHost());
    }
}
