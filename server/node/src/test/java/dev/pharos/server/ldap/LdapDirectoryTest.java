package dev.pharos.server.ldap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPURL;
import com.unboundid.ldap.sdk.NameResolver;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.ReservedPorts;
import dev.pharos.server.ldap.LdapSettings.Group;
import dev.pharos.server.ldap.LdapSettings.Servers;
import dev.pharos.server.spi.Directory;
import dev.pharos.server.spi.Directory.Person;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.tls.NamedFile;
import dev.pharos.server.tls.TrustFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connections and searches, against slapd. */
final class LdapDirectoryTest {
    private static final Duration PATIENT = Duration.ofMinutes(1);
    private static Slapd slapd;
    private static Slapd misnamed;

    private final Findings findings = new FindingRegistry();

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        slapd = new Slapd(folder.resolve("right"), "localhost");
        misnamed = new Slapd(folder.resolve("misnamed"), "other.invalid");
        slapd.addPerson("Ann", "uid: ann");
        misnamed.addPerson("Ann", "uid: ann");
    }

    @AfterAll
    static void stop() {
        Stream.of(slapd, misnamed).filter(Objects::nonNull).forEach(Slapd::close);
    }

    private static Servers servers(Duration timeout, Optional<Slapd> trusted, String... urls) {
        return new Servers(
                List.of(urls),
                trusted.isPresent(),
                trusted.map(one -> new TrustFile(new NamedFile("trust", one.certificate()), "")),
                Slapd.ADMIN,
                Slapd.ADMIN_PASSWORD,
                timeout);
    }

    private Directory directory(Servers servers) throws IOException {
        return new LdapDirectory(new LdapSettings(servers, Slapd.BASE, "uid", List.of()), findings);
    }

    private Directory plain(String attribute, Group... groups) throws IOException {
        Servers servers = servers(PATIENT, Optional.empty(), slapd.url());
        return new LdapDirectory(
                new LdapSettings(servers, Slapd.BASE, attribute, List.of(groups)), findings);
    }

    private void assertUnavailable(Servers servers, String cause) {
        assertThatThrownBy(() -> directory(servers).authenticate("ann", "pw"))
                .isInstanceOfSatisfying(
                        FaultException.class,
                        e -> assertThat(e.fault()).isInstanceOf(Fault.Unavailable.class))
                .hasMessageContaining(cause)
                .hasMessageNotContaining(servers.bindPassword());
        assertThat(findings.now()).extracting(Finding::name).contains("ldap-unavailable");
    }

    @Test
    void verifiesCertificatesWithLdapsAndStartTls() throws Exception {
        for (Function<Slapd, String> url :
                List.<Function<Slapd, String>>of(Slapd::tlsUrl, Slapd::url)) {
            Directory right = directory(servers(PATIENT, Optional.of(slapd), url.apply(slapd)));
            assertThat(right.authenticate("ann", "pw")).isPresent();
            assertUnavailable(servers(PATIENT, Optional.of(misnamed), url.apply(slapd)), "");
            assertUnavailable(
                    servers(PATIENT, Optional.of(misnamed), url.apply(misnamed)), "other.invalid");
        }
        assertUnavailable(servers(PATIENT, Optional.empty(), slapd.tlsUrl()), "certification path");
    }

    @Test
    void refusesWrongAndEmptyPasswords() throws Exception {
        for (String password : List.of("wrong", "", "\0", " ", "x".repeat(5_000_000))) {
            assertThat(plain("uid").authenticate("ann", password)).isEmpty();
        }
        assertThat(findings.now()).isEmpty();
    }

    @Test
    void takesNamesLiterally() throws Exception {
        String odd = "a*(b)\\c";
        slapd.addPerson("Odd", "uid: " + odd);
        Directory directory = plain("uid");
        Person ann = directory.authenticate("ANN", "pw").orElseThrow();
        assertThat(directory.authenticate(odd, "pw")).isPresent();
        for (String name : List.of("*", "an*", "ann)(uid=*", "\\61nn")) {
            assertThat(directory.isNameOf(name, ann)).as(name).isFalse();
            assertThat(directory.authenticate(name, "pw")).as(name).isEmpty();
        }
        for (String folded : List.of(" ann", "ann ", "ａｎｎ")) {
            assertThat(directory.isNameOf(folded, ann)).as(folded).isTrue();
            assertThat(directory.authenticate(folded, "pw")).as(folded).isEmpty();
        }
    }

    @Test
    void refusesANameOfSeveralEntries() throws Exception {
        slapd.addPerson("Twin 1", "uid: twin");
        slapd.addPerson("Twin 2", "uid: twin");
        assertThat(plain("uid").authenticate("twin", "pw")).isEmpty();
    }

    @Test
    void followsNoReferral() throws Exception {
        misnamed.addPerson("Far", "uid: far");
        slapd.add(
                "dn: ou=far," + Slapd.BASE,
                "objectClass: referral",
                "objectClass: extensibleObject",
                "ref: " + misnamed.url() + "/" + Slapd.BASE);
        assertThat(plain("uid").authenticate("far", "pw")).isEmpty();
        assertThat(plain("uid").authenticate("ann", "pw")).isPresent();
        assertThat(findings.now()).isEmpty();
    }

    @Test
    void readsAllKindsOfGroups() throws Exception {
        String dn =
                slapd.addPerson(
                        "Smith\\, J (ops)",
                        "uid: js",
                        "sAMAccountName: JSmith",
                        "memberOf: CN=Windows, DC=example, DC=org");
        Group[] groups = {
            group("windows", "groupOfNames", "member: cn=other"),
            group("names", "groupOfNames", "member: " + dn),
            group("unique", "groupOfUniqueNames", "uniqueMember: " + dn),
            group("posix", "posixGroup", "gidNumber: 1", "memberUid: js"),
            group("others", "posixGroup", "gidNumber: 2", "memberUid: ann"),
            new Group("misspelt", "cn=none," + Slapd.BASE)
        };
        Person person = plain("sAMAccountName", groups).authenticate("jsmith", "pw").orElseThrow();
        assertThat(person.names()).containsExactly("JSmith");
        assertThat(person.roles()).containsOnly("windows", "names", "unique", "posix");
        assertThat(findings.now()).extracting(Finding::name).containsExactly("ldap-group-missing");
    }

    @Test
    void readsThePrimaryGroupOfActiveDirectory() throws Exception {
        slapd.addPerson("Pat", "uid: pat", sid("51040000"), "primaryGroupID: 513");
        String any = "objectClass: extensibleObject";
        Group users = group("domain-users", "device", any, sid("01020000"));
        Group guests = group("domain-guests", "device", any, sid("02020000"));

        Person person = plain("uid", users, guests).authenticate("pat", "pw").orElseThrow();

        assertThat(person.roles()).containsExactly("domain-users");
    }

    /** Returns the attribute for S-1-5-21-1-2-3-ID; the id is in hex digits, lowest byte first. */
    private static String sid(String id) {
        String domain = "010500000000000515000000010000000200000003000000";
        return "objectSid:: "
                + Base64.getEncoder().encodeToString(HexFormat.of().parseHex(domain + id));
    }

    @Test
    void refusesAPasswordThatMustBeChanged() throws Exception {
        String dn = slapd.addPerson("New", "uid: new");
        assertThat(plain("uid").authenticate("new", "pw")).isPresent();

        slapd.replace(dn, "pwdReset", "TRUE");

        assertThat(plain("uid").authenticate("new", "pw")).isEmpty();
        assertThat(findings.now()).isEmpty();
    }

    private static Group group(String name, String kind, String... attributes) throws Exception {
        String dn = "cn=" + name + "," + Slapd.BASE;
        slapd.add(
                Stream.concat(Stream.of("dn: " + dn, "objectClass: " + kind), Stream.of(attributes))
                        .toArray(String[]::new));
        return new Group(name, dn);
    }

    @Test
    void tellsAWrongAttributeFromAnUnknownName() throws Exception {
        assertThat(plain("uid").authenticate("nobody", "pw")).isEmpty();
        assertThat(findings.now()).isEmpty();
        for (String attribute : List.of("employeeNumber", "notInTheSchema")) {
            assertThatThrownBy(() -> plain(attribute).authenticate("ann", "pw"))
                    .hasMessageContainingAll(attribute, "filter.prefix");
        }
        assertThat(findings.now()).extracting(Finding::name).containsExactly("ldap-unavailable");
    }

    @Test
    void tellsAWrongPasswordOfTheSearchFromThatOfAUser() {
        Servers servers =
                new Servers(
                        List.of(slapd.url()),
                        false,
                        Optional.empty(),
                        Slapd.ADMIN,
                        "outdated",
                        PATIENT);
        assertUnavailable(servers, "userDn: invalid credentials");
        assertThat(servers.toString()).doesNotContain("outdated");
    }

    @Test
    void triesTheNextServer() throws Exception {
        String closed = "ldap://127.0.0.1:" + ReservedPorts.one();
        Directory directory = directory(servers(PATIENT, Optional.empty(), closed, slapd.url()));
        assertThat(directory.authenticate("ann", "pw")).isPresent();
        await().untilAsserted(
                        () ->
                                assertThat(findings.now())
                                        .extracting(Finding::place)
                                        .containsExactly(closed));
    }

    /** The timeout of the servers is longer than that of the test. */
    @Test
    @Timeout(value = 4, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void doesNotWaitForAServerThatHangsWhileAnotherOneWorks() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 9, InetAddress.ofLiteral("127.0.0.1"))) {
            String hanging = "ldap://127.0.0.1:" + silent.getLocalPort();
            Servers servers =
                    servers(Duration.ofMinutes(10), Optional.empty(), hanging, slapd.url());

            assertThat(directory(servers).authenticate("ann", "pw")).isPresent();
        }
    }

    @Test
    void triesAServerThatHasFailedLast() throws Exception {
        var order = new ServerOrder(findings);
        InetAddress address = InetAddress.getLoopbackAddress();
        var first = new ServerOrder.Server(new LDAPURL("ldap://one"), address, List.of(address));
        var second = new ServerOrder.Server(new LDAPURL("ldap://two"), address, List.of(address));

        order.failed(first, Phrase.of("timeout"));
        assertThat(order.sorted(List.of(first, second))).containsExactly(second, first);

        order.succeeded(first);
        assertThat(order.sorted(List.of(first, second))).containsExactly(first, second);
        assertThat(findings.now()).isEmpty();
    }

    @Test
    void triesAllAddressesOfAName() throws Exception {
        NameResolver closedThenOpen =
                new NameResolver() {
                    @Override
                    public InetAddress[] getAllByName(@Nullable String host) {
                        return new InetAddress[] {
                            InetAddress.ofLiteral("127.0.0.2"), InetAddress.ofLiteral("127.0.0.1")
                        };
                    }

                    @Override
                    public void toString(StringBuilder text) {
                        text.append("a closed and an open address");
                    }
                };
        Servers settings = servers(PATIENT, Optional.of(slapd), slapd.tlsUrl());

        boolean isConnected =
                new LdapServers(settings, findings, closedThenOpen)
                        .ask(LDAPConnection::isConnected);

        assertThat(isConnected).isTrue();
        assertThat(findings.now()).isEmpty();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void givesUpOnAServerThatHangs() throws Exception {
        Duration brief = Duration.ofMillis(200);
        misnamed.freeze();
        try {
            assertUnavailable(servers(brief, Optional.empty(), misnamed.url()), "");
            assertUnavailable(servers(brief, Optional.of(misnamed), misnamed.url()), "");
            assertUnavailable(servers(brief, Optional.of(misnamed), misnamed.tlsUrl()), "");
        } finally {
            misnamed.thaw();
        }
    }

    /** Creating a directory connects to nothing. */
    @Test
    void warnsOfPasswordsInClearToAnotherMachine() throws Exception {
        directory(servers(PATIENT, Optional.of(slapd), "ldap://start-tls.invalid:389"));
        directory(
                servers(
                        PATIENT,
                        Optional.empty(),
                        slapd.url(),
                        "ldaps://tls.invalid",
                        "ldap://clear.invalid:389"));
        assertThat(findings.now())
                .extracting(Finding::place)
                .containsExactly("ldap://clear.invalid:389");
    }
}
