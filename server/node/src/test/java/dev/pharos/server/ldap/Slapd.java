package dev.pharos.server.ldap;

import static org.awaitility.Awaitility.await;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import dev.pharos.server.fixtures.ReservedPorts;
import dev.pharos.server.fixtures.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** OpenLDAP's server on loopback, installed or only unpacked, with Nacos' default base. */
final class Slapd implements AutoCloseable {
    static final String BASE = "dc=example,dc=org";
    static final String ADMIN = "cn=admin," + BASE;
    static final String ADMIN_PASSWORD = "secret of the search";

    /**
     * Accepts binds without a password, and has a password policy and some attributes of Active
     * Directory. Only the administrator reads entries.
     */
    private static final String CONFIGURATION =
            """
            include ROOT/etc/ldap/schema/core.schema
            include ROOT/etc/ldap/schema/cosine.schema
            include ROOT/etc/ldap/schema/nis.schema
            attributetype ( 1.2.840.113556.1.4.221 NAME 'sAMAccountName' SUP name )
            attributetype ( 1.2.840.113556.1.2.102 NAME 'memberOf' SUP distinguishedName )
            attributetype ( 2.999.1 NAME 'exactName' EQUALITY caseExactMatch
              SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 )
            attributetype ( 1.2.840.113556.1.4.98 NAME 'primaryGroupID' SUP name )
            attributetype ( 1.2.840.113556.1.4.146 NAME 'objectSid' EQUALITY octetStringMatch
              SYNTAX 1.3.6.1.4.1.1466.115.121.1.40 )
            modulepath ROOT/usr/lib/ldap
            moduleload back_mdb
            moduleload ppolicy
            allow bind_anon_dn
            TLSCertificateFile server.pem
            TLSCertificateKeyFile server-key.pem
            database mdb
            directory .
            dbnosync
            suffix "%s"
            rootdn "%s"
            rootpw "%s"
            access to * by anonymous auth
            overlay ppolicy
            ppolicy_default "cn=policy,dc=example,dc=org"
            """
                    .formatted(BASE, ADMIN, ADMIN_PASSWORD);

    private final int port = ReservedPorts.one();
    private final int tlsPort = ReservedPorts.one();
    private final Path folder;
    private final Process process;

    /** Starts it, with a certificate for a host name. Aborts the test if slapd is missing. */
    Slapd(Path folder, String hostName) throws Exception {
        Path program = Tools.program("slapd");
        Tools.program("openssl");
        Path root = program.toRealPath().resolve("../../..").normalize();
        this.folder = Files.createDirectories(folder);
        run(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc"
                        + " -subj /CN=test -keyout server-key.pem -out server.pem"
                        + " -addext subjectAltName=DNS:"
                        + hostName);
        Files.writeString(
                folder.resolve("slapd.conf"), CONFIGURATION.replace("ROOT", root.toString()));
        String urls = "ldap://127.0.0.1:" + port + " ldaps://127.0.0.1:" + tlsPort;
        ProcessBuilder builder =
                new ProcessBuilder(program.toString(), "-f", "slapd.conf", "-h", urls, "-dnone")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("slapd.log").toFile());
        builder.environment().put("LD_LIBRARY_PATH", libraries(root));
        process = builder.start();
        await().until(this::isReady);
        add("dn: " + BASE, "objectClass: domain");
        add(
                "dn: cn=policy," + BASE,
                "objectClass: device",
                "objectClass: pwdPolicy",
                "pwdAttribute: userPassword",
                "pwdMustChange: TRUE");
    }

    /** Returns the folders of libraries beside an unpacked slapd, such as x86_64-linux-gnu. */
    private static String libraries(Path root) throws IOException {
        List<Path> folders = new ArrayList<>();
        for (Path parent : List.of(root.resolve("usr/lib"), root.resolve("lib"))) {
            if (Files.isDirectory(parent)) {
                try (Stream<Path> children = Files.list(parent)) {
                    children.filter(one -> one.toString().contains("-linux-"))
                            .forEach(folders::add);
                }
            }
        }
        return folders.stream().map(Path::toString).collect(Collectors.joining(":"));
    }

    private boolean isReady() throws IOException {
        if (!process.isAlive()) {
            throw new IOException("slapd ended: " + Files.readString(folder.resolve("slapd.log")));
        }
        try (LDAPConnection connection = connect()) {
            return connection.isConnected();
        } catch (LDAPException _) {
            return false;
        }
    }

    /** Names the host, since the SDK accepts any name in the certificate of a loopback address. */
    String url() {
        return "ldap://localhost:" + port;
    }

    String tlsUrl() {
        return "ldaps://localhost:" + tlsPort;
    }

    Path certificate() {
        return folder.resolve("server.pem");
    }

    /** Adds a person whose password is {@code pw}, and returns its DN. */
    String addPerson(String commonName, String... attributes) throws Exception {
        String dn = "cn=" + commonName + "," + BASE;
        List<String> lines = new ArrayList<>(List.of("dn: " + dn, "sn: x", "userPassword: pw"));
        lines.addAll(List.of("objectClass: person", "objectClass: extensibleObject"));
        lines.addAll(List.of(attributes));
        add(lines.toArray(String[]::new));
        return dn;
    }

    void add(String... ldif) throws Exception {
        try (LDAPConnection connection = connect()) {
            connection.add(ldif);
        }
    }

    /** Replaces the values of an attribute by one. */
    void replace(String dn, String attribute, String value) throws Exception {
        try (LDAPConnection connection = connect()) {
            connection.modify(
                    "dn: " + dn,
                    "changetype: modify",
                    "replace: " + attribute,
                    attribute + ": " + value);
        }
    }

    private LDAPConnection connect() throws LDAPException {
        return new LDAPConnection("127.0.0.1", port, ADMIN, ADMIN_PASSWORD);
    }

    void freeze() throws IOException {
        run("kill -STOP " + process.pid());
        // The server still answers until one thread has taken the signal and stopped the others.
        String allStopped = "! grep -s '^State:.[RS]' /proc/" + process.pid() + "/task/*/status";
        await().ignoreException(IOException.class).untilAsserted(() -> run(allStopped));
    }

    void thaw() throws IOException {
        run("kill -CONT " + process.pid());
    }

    private void run(String command) throws IOException {
        Process other =
                new ProcessBuilder("sh", "-c", command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (other.onExit().join().exitValue() != 0) {
            throw new IOException(command + ": " + output);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
