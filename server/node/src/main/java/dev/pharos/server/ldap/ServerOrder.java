package dev.pharos.server.ldap;

import com.unboundid.ldap.sdk.LDAPURL;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers which LDAP servers have failed, so that logins try the other servers first. It warns
 * the operator when all addresses of an LDAP URL have failed. The class is thread-safe.
 */
final class ServerOrder {
    /** After an LDAP server has failed, it is tried last for this long. */
    private static final Duration PENALTY = Duration.ofSeconds(30);

    /**
     * One address of an LDAP URL. A URL can have several addresses, such as one for each controller
     * of an Active Directory domain.
     *
     * @param addresses all addresses of the URL
     */
    record Server(LDAPURL url, InetAddress address, List<InetAddress> addresses) {
        private Key key() {
            return new Key(url, address);
        }
    }

    private record Key(LDAPURL url, InetAddress address) {}

    private final Findings findings;
    private final Map<Key, Long> failedNanos = new HashMap<>();

    ServerOrder(Findings findings) {
        this.findings = findings;
    }

    /**
     * Returns the servers in their configured order, except that recently failed servers come last.
     */
    synchronized List<Server> sorted(List<Server> servers) {
        failedNanos.keySet().retainAll(servers.stream().map(Server::key).toList());
        long now = System.nanoTime();
        List<Server> sorted = new ArrayList<>(servers);
        sorted.sort(Comparator.comparing(server -> hasPenalty(server, now)));
        return sorted;
    }

    private boolean hasPenalty(Server server, long nowNanos) {
        Long failed = failedNanos.get(server.key());
        return failed != null && nowNanos - failed < PENALTY.toNanos();
    }

    synchronized void failed(Server server, Phrase cause) {
        failedNanos.put(server.key(), System.nanoTime());
        if (server.addresses().stream()
                .allMatch(address -> failedNanos.containsKey(new Key(server.url(), address)))) {
            findings.report(
                    FindingKind.LDAP_UNAVAILABLE.at(server.url().toString()).with("cause", cause));
        }
    }

    synchronized void succeeded(Server server) {
        failedNanos.remove(server.key());
        findings.withdraw(FindingKind.LDAP_UNAVAILABLE, server.url().toString());
    }
}
