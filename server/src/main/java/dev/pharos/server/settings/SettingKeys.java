package dev.pharos.server.settings;

import static dev.pharos.server.settings.Agreement.EQUAL;
import static dev.pharos.server.settings.Agreement.GUARD;
import static dev.pharos.server.settings.Agreement.HANDSHAKE;

import dev.pharos.core.model.CommaList;
import dev.pharos.server.spi.AllowedNetworks;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Declarations of all settings. Settings that Nacos has keep their names; others begin with {@code
 * pharos.}. No name may begin with {@code pharos.port} or {@code pharos.service}, because container
 * platforms set environment variables with such names.
 *
 * <p>The documentation and the sample file are generated from this class, and {@code
 * ComponentSettings} makes the records of the components from its values.
 */
public final class SettingKeys {
    /** Value of {@link #CLUSTER_SECRET} that makes the cluster generate one. */
    public static final String SECRET_MADE = "generate";

    private static final SettingType.Text ANY = new SettingType.Text(_ -> true, "any text");
    private static final SettingType.Text ANY_OR_EMPTY =
            new SettingType.Text(ANY.accepted(), ANY.bound(), true, false);
    private static final SettingType.Text SECRET =
            new SettingType.Text(ANY.accepted(), ANY.bound(), false, true);

    /**
     * Path. Rejects what remains of a Windows path with single backslashes in a properties file.
     */
    private static final SettingType.Text PATH =
            new SettingType.Text(
                    text -> !text.matches("(?s)[\"'].*|[A-Za-z]:[^/\\\\].*|.*\\p{Cntrl}.*"),
                    "a path with / as separator");

    private static final String NAME_OR_IPV4 = "[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9.])?";
    private static final String IPV6 = "\\[?[0-9A-Fa-f.]*(:[0-9A-Fa-f.]*){2,8}(%[\\w.-]+)?]?";
    private static final SettingType.Text PATH_PREFIX =
            new SettingType.Text(
                    text -> text.isEmpty() || text.matches("(/[A-Za-z0-9._~-]+)+|/"),
                    "a path such as /nacos; / or empty for none",
                    true,
                    false);

    private static final SettingType.Text SWITCH =
            new SettingType.Text(text -> text.matches("(?i)|true|false"), "true, false, or empty");
    private static final SettingType.Text CLIENT_CERTIFICATE =
            new SettingType.Text(
                    text -> text.toLowerCase(Locale.ROOT).matches("none|want|need"),
                    "none, want or need");

    private static final SettingGroup ADDRESSES = new SettingGroup("Addresses and folders");
    public static final SettingKey<Integer> PORT =
            ADDRESSES.integer(
                    "server.port",
                    8848,
                    "0..65535",
                    "HTTP port. 0 lets the system choose a free one.",
                    "nacos.server.main.port",
                    "nacos.server.port",
                    "nacos.application.port");
    public static final SettingKey<Integer> GRPC_PORT_OFFSET =
            ADDRESSES
                    .shared(EQUAL)
                    .integer(
                            "nacos.server.grpc.port.offset",
                            1000,
                            "-65535..65535",
                            "Offset of the gRPC port from server.port. Clients of Nacos 2.x and 3.x"
                                    + " assume the same offset.");
    public static final SettingKey<String> LISTEN_ADDRESS =
            ADDRESSES.text(
                    "server.address",
                    "",
                    address("an IP address or host name of this machine, or empty"),
                    "Address to listen on; all addresses when empty.");
    public static final SettingKey<String> ANNOUNCED_ADDRESS =
            ADDRESSES.text(
                    "nacos.inetutils.ip-address",
                    "",
                    address("an IP address or host name, or empty"),
                    "Address that the node announces to other nodes and to clients: its own or"
                            + " that of a proxy. When empty, the first IPv4 address of this"
                            + " machine that is neither loopback nor link-local. A name that"
                            + " cannot be resolved causes a warning at the start.",
                    "nacos.server.ip");
    public static final SettingKey<String> CONTEXT_PATH =
            ADDRESSES
                    .shared(EQUAL)
                    .text(
                            "server.servlet.contextPath",
                            "/nacos",
                            PATH_PREFIX,
                            "Prefix of all HTTP paths.",
                            "server.contextPath",
                            "server.servlet.context-path",
                            "nacos.server.contextPath");
    public static final SettingKey<Integer> CONSOLE_PORT =
            ADDRESSES.integer(
                    "nacos.console.port",
                    0,
                    "0..65535",
                    "Second HTTP port, where the APIs for web consoles answer too. 0 opens none."
                            + " If the port is taken, the node starts without it and warns.");
    public static final SettingKey<String> CONSOLE_CONTEXT_PATH =
            ADDRESSES
                    .shared(EQUAL)
                    .text(
                            "nacos.console.contextPath",
                            "",
                            PATH_PREFIX,
                            "Prefix of the HTTP paths at nacos.console.port.");
    public static final SettingKey<String> LOGS_FOLDER =
            ADDRESSES.text(
                    "pharos.logs",
                    "",
                    PATH,
                    "Folder of the log files. When empty, the folder logs in the data folder.");

    private static final SettingGroup CLUSTER = new SettingGroup("Cluster");
    public static final SettingKey<Boolean> STANDALONE =
            CLUSTER.flag(
                    "nacos.standalone",
                    true,
                    "Runs the node standalone; false makes it a node of a cluster. With"
                            + " bin/startup.sh the default is false, and the flag -m or the"
                            + " variable MODE also sets it.");
    public static final SettingKey<String> MEMBER_LIST =
            CLUSTER.text(
                    "nacos.member.list",
                    "",
                    ANY,
                    "Nodes of the cluster as HOST:PORT, separated by commas, or one DNS name that"
                            + " resolves to all of them. Replaces the file.",
                    "member.list");
    public static final SettingKey<String> CLUSTER_FILE =
            CLUSTER.text(
                    "pharos.cluster.file",
                    "conf/cluster.conf",
                    PATH,
                    "File with the list of nodes. The node reads it again when it changes, and"
                            + " never writes it.");
    public static final SettingKey<Integer> CLUSTER_SIZE =
            CLUSTER.integer(
                    "pharos.cluster.size",
                    0,
                    "0..1000",
                    "Number of nodes that form the cluster when the list is one DNS name. 0 means"
                            + " the number of addresses that the name has resolved to for 10 s,"
                            + " at least three. Ignored for other lists.");
    public static final SettingKey<String> CLUSTER_SECRET =
            CLUSTER.shared(HANDSHAKE)
                    .text(
                            "pharos.cluster.secret",
                            "",
                            SECRET,
                            "Shared secret with which the nodes of the cluster authenticate each"
                                    + " other. Without it, any process at a listed address is"
                                    + " accepted as a node. With the value generate, the node"
                                    + " that forms the cluster generates the secret, and pharos"
                                    + " cluster token prints it there for the other nodes.");
    public static final SettingKey<Integer> PEER_PORT_OFFSET =
            CLUSTER.shared(EQUAL)
                    .integer(
                            "pharos.peer.port-offset",
                            -1000,
                            "-65535..65535",
                            "Offset of the port for other nodes from server.port, the same on all"
                                    + " nodes. The parameter ?raft_port= in the list of nodes"
                                    + " overrides it for one node.");

    private static final SettingGroup ACCOUNTS = new SettingGroup("Accounts");
    public static final SettingKey<Boolean> AUTH_CLIENTS =
            ACCOUNTS.shared(GUARD)
                    .flag(
                            "nacos.core.auth.enabled",
                            false,
                            "Requires a login from clients, over gRPC and HTTP, for the APIs v1 and"
                                    + " v2, and for backups. Without it, anybody who reaches the"
                                    + " ports can read and change configurations and services.",
                            "nacos.auth.enable");
    public static final SettingKey<Boolean> AUTH_ADMIN =
            ACCOUNTS.shared(GUARD)
                    .flag(
                            "nacos.core.auth.admin.enabled",
                            true,
                            "Requires a login for the admin API v3.",
                            "nacos.auth.admin.enable");
    public static final SettingKey<Boolean> AUTH_CONSOLE =
            ACCOUNTS.shared(GUARD)
                    .flag(
                            "nacos.core.auth.console.enabled",
                            true,
                            "Requires a login for the console API v3, and for users, roles and"
                                    + " permissions.",
                            "nacos.auth.console.enable");
    public static final SettingKey<Boolean> FIRST_ADMIN =
            ACCOUNTS.shared(EQUAL)
                    .flag(
                            "pharos.auth.first-admin",
                            true,
                            "Creates the administrator nacos at the first start of the cluster, and"
                                    + " shows its random password on the terminal. With false, the"
                                    + " first call of POST /v3/auth/user/admin creates it, as in"
                                    + " Nacos: whoever is first is the administrator.");
    public static final SettingKey<String> TOKEN_KEY =
            ACCOUNTS.shared(GUARD)
                    .text(
                            "nacos.core.auth.plugin.nacos.token.secret.key",
                            "",
                            SECRET,
                            "Key that signs access tokens, the same on all nodes: at least 32 bytes"
                                    + " in Base64. When empty, the cluster generates one.",
                            "nacos.core.auth.default.token.secret.key",
                            "nacos.auth.token",
                            "nacos.plugin.auth.nacos.token.secret.key");
    public static final SettingKey<Duration> TOKEN_LIFE =
            ACCOUNTS.shared(EQUAL)
                    .duration(
                            "nacos.core.auth.plugin.nacos.token.expire.seconds",
                            "18000s",
                            "60s..365d",
                            "Time after which an access token expires. Clients renew it before.",
                            "nacos.core.auth.default.token.expire.seconds",
                            "nacos.auth.token.expire.seconds",
                            "nacos.plugin.auth.nacos.token.expire.seconds");
    public static final SettingKey<String> IDENTITY_KEY =
            ACCOUNTS.shared(GUARD)
                    .text(
                            "nacos.core.auth.server.identity.key",
                            "",
                            ANY_OR_EMPTY,
                            "HTTP header with which tools identify themselves as a server instead"
                                    + " of logging in. Such a request may do everything. Off when"
                                    + " empty.",
                            "nacos.auth.identity.key");
    public static final SettingKey<String> IDENTITY_VALUE =
            ACCOUNTS.shared(GUARD)
                    .text(
                            "nacos.core.auth.server.identity.value",
                            "",
                            SECRET,
                            "Secret value of that header. Off when empty.",
                            "nacos.auth.identity.value");

    private static final SettingGroup LDAP = new SettingGroup("LDAP");
    public static final SettingKey<String> AUTH_SYSTEM =
            LDAP.shared(GUARD)
                    .text(
                            "nacos.core.auth.system.type",
                            "nacos",
                            ANY,
                            "With ldap, the users of a directory can log in, beside the local"
                                    + " accounts.",
                            "nacos.auth.system.type",
                            "nacos.plugin.auth.type");
    public static final SettingKey<String> LDAP_URL =
            LDAP.shared(EQUAL)
                    .text(
                            "nacos.core.auth.ldap.url",
                            "ldap://localhost:389",
                            ANY,
                            "Server, with ldap:// or ldaps://. Several, with blanks between them,"
                                    + " are tried in their order.",
                            "nacos.plugin.auth.ldap.url");
    public static final SettingKey<String> LDAP_BASE =
            LDAP.shared(GUARD)
                    .text(
                            "nacos.core.auth.ldap.basedc",
                            "dc=example,dc=org",
                            ANY_OR_EMPTY,
                            "Entry below which users are searched.",
                            "nacos.plugin.auth.ldap.base-dn");
    public static final SettingKey<String> LDAP_BIND_DN =
            LDAP.text(
                    "nacos.core.auth.ldap.userDn",
                    "cn=admin,dc=example,dc=org",
                    ANY_OR_EMPTY,
                    "Account that searches users and groups. When empty, searches are anonymous.",
                    "nacos.plugin.auth.ldap.user-dn");
    public static final SettingKey<String> LDAP_BIND_PASSWORD =
            LDAP.text(
                    "nacos.core.auth.ldap.password",
                    "password",
                    SECRET,
                    "Password of that account.",
                    "nacos.plugin.auth.ldap.password");
    public static final SettingKey<String> LDAP_NAME_ATTRIBUTE =
            LDAP.shared(GUARD)
                    .text(
                            "nacos.core.auth.ldap.filter.prefix",
                            "uid",
                            ANY,
                            "Attribute with the name that users type; sAMAccountName in Active"
                                    + " Directory.",
                            "nacos.plugin.auth.ldap.filter-prefix");
    public static final SettingKey<Boolean> LDAP_CASE_SENSITIVE =
            LDAP.shared(EQUAL)
                    .flag(
                            "nacos.core.auth.ldap.case.sensitive",
                            true,
                            "With false, a typed name counts in lower case, and so do new"
                                    + " accounts.",
                            "nacos.plugin.auth.ldap.case-sensitive");
    public static final SettingKey<Duration> LDAP_TIMEOUT =
            LDAP.duration(
                    "nacos.core.auth.ldap.timeout",
                    "3000ms",
                    "1ms..10m",
                    "Longest wait for a connection to a server, and for each of its answers.",
                    "nacos.plugin.auth.ldap.timeout");
    public static final SettingKey<String> LDAP_ROLES =
            LDAP.shared(GUARD)
                    .text(
                            "pharos.auth.ldap.roles",
                            "",
                            ANY_OR_EMPTY,
                            "Roles that the members of groups get: pairs ROLE:DN, with ; between"
                                    + " them.");
    public static final SettingKey<Boolean> LDAP_START_TLS =
            LDAP.shared(GUARD)
                    .flag(
                            "pharos.auth.ldap.start-tls",
                            false,
                            "Requires StartTLS of servers with ldap://.");
    public static final SettingKey<String> LDAP_TRUSTED =
            LDAP.text(
                    "pharos.auth.ldap.trust-certificate",
                    "",
                    PATH,
                    "PEM file with the certificates, or CAs, of the servers. When empty, those that"
                            + " Java trusts.");

    private static final SettingGroup TLS = new SettingGroup("TLS");
    public static final SettingKey<Boolean> GRPC_TLS =
            TLS.shared(GUARD)
                    .flag("nacos.remote.server.rpc.tls.enableTls", false, "TLS at the gRPC port.");
    public static final SettingKey<Boolean> TLS_PLAIN =
            TLS.shared(GUARD)
                    .flag(
                            "nacos.remote.server.rpc.tls.compatibility",
                            true,
                            "Clients without TLS may use the gRPC port and the HTTP ports too."
                                    + " Switch it off when all clients use TLS. With"
                                    + " server.ssl.client-auth=need, plain HTTP is accepted only if"
                                    + " true is set explicitly.");
    public static final SettingKey<String> GRPC_CERTIFICATE =
            TLS.text(
                    "nacos.remote.server.rpc.tls.certChainFile",
                    "",
                    PATH,
                    "Certificate chain in PEM, or key store of the type PKCS12 or JKS. "
                            + "When empty, that of server.ssl.certificate.");
    public static final SettingKey<String> GRPC_KEY =
            TLS.text(
                    "nacos.remote.server.rpc.tls.certPrivateKey",
                    "",
                    PATH,
                    "Private key in PEM (PKCS#8). When empty, it is in the file of the "
                            + "certificate.");
    public static final SettingKey<String> GRPC_KEY_PASSWORD =
            TLS.text(
                    "nacos.remote.server.rpc.tls.certPrivateKeyPassword",
                    "",
                    SECRET,
                    "Password of the private key or of the key store.");
    public static final SettingKey<Boolean> GRPC_CLIENT_CERTIFICATE =
            TLS.shared(GUARD)
                    .flag(
                            "nacos.remote.server.rpc.tls.mutualAuthEnable",
                            false,
                            "Requires a certificate from gRPC clients.");
    public static final SettingKey<String> GRPC_TRUST =
            TLS.text(
                    "nacos.remote.server.rpc.tls.trustCollectionCertFile",
                    "",
                    PATH,
                    "Certificates in PEM that have signed those of the clients. When "
                            + "empty, those in the file of the certificate.");
    public static final SettingKey<String> TLS_PROTOCOLS =
            TLS.shared(EQUAL)
                    .text(
                            "nacos.remote.server.rpc.tls.protocols",
                            "",
                            ANY,
                            "Allowed versions of TLS at all ports, separated by commas, such as "
                                    + "TLSv1.3. When empty, those that the JDK allows.",
                            "server.ssl.enabled-protocols");
    public static final SettingKey<String> TLS_CIPHERS =
            TLS.shared(EQUAL)
                    .text(
                            "nacos.remote.server.rpc.tls.ciphers",
                            "",
                            ANY,
                            "Allowed cipher suites at all ports, separated by commas. When "
                                    + "empty, those that the JDK allows.",
                            "server.ssl.ciphers");
    public static final SettingKey<String> HTTP_TLS =
            TLS.shared(GUARD)
                    .text(
                            "server.ssl.enabled",
                            "",
                            SWITCH,
                            "TLS at the HTTP ports. When empty, it is on if "
                                    + "server.ssl.certificate is set.");
    public static final SettingKey<String> HTTP_CERTIFICATE =
            TLS.text(
                    "server.ssl.certificate",
                    "",
                    PATH,
                    "Certificate chain in PEM, or key store of the type PKCS12 or JKS. "
                            + "When empty, that of the gRPC port.",
                    "server.ssl.key-store");
    public static final SettingKey<String> HTTP_KEY =
            TLS.text(
                    "server.ssl.certificate-private-key",
                    "",
                    PATH,
                    "Private key in PEM (PKCS#8). When empty, it is in the file of the "
                            + "certificate.");
    public static final SettingKey<String> HTTP_STORE_PASSWORD =
            TLS.text("server.ssl.key-store-password", "", SECRET, "Password of the key store.");
    public static final SettingKey<String> HTTP_KEY_PASSWORD =
            TLS.text(
                    "server.ssl.key-password",
                    "",
                    SECRET,
                    "Password of the private key. When empty, that of the key store.");
    public static final SettingKey<String> HTTP_KEY_ALIAS =
            TLS.text(
                    "server.ssl.key-alias",
                    "",
                    ANY,
                    "Entry of the key store. When empty, the first one with a private " + "key.");
    public static final SettingKey<String> HTTP_CLIENT_CERTIFICATE =
            TLS.shared(GUARD)
                    .text(
                            "server.ssl.client-auth",
                            "none",
                            CLIENT_CERTIFICATE,
                            "Certificates of HTTP clients: need requires one, want checks it if "
                                    + "there is one.");
    public static final SettingKey<String> HTTP_TRUST =
            TLS.text(
                    "server.ssl.trust-certificate",
                    "",
                    PATH,
                    "Certificates that have signed those of the clients, in PEM or a "
                            + "key store. When empty, those in the file of the certificate.",
                    "server.ssl.trust-store");
    public static final SettingKey<String> HTTP_TRUST_PASSWORD =
            TLS.text(
                    "server.ssl.trust-store-password",
                    "",
                    SECRET,
                    "Password of the key store with these certificates.");
    public static final SettingKey<Boolean> PEER_TLS =
            TLS.shared(GUARD)
                    .flag("nacos.remote.peer.rpc.tls.enableTls", false, "TLS between nodes.");
    public static final SettingKey<Boolean> PEER_PLAIN =
            TLS.shared(GUARD)
                    .flag(
                            "nacos.remote.peer.rpc.tls.compatibility",
                            true,
                            "Nodes without TLS may connect, and this node connects to them in "
                                    + "plain text. Switch it off when all nodes use TLS.");
    public static final SettingKey<String> PEER_CERTIFICATE =
            TLS.text(
                    "nacos.remote.peer.rpc.tls.certChainFile",
                    "",
                    PATH,
                    "Certificate chain in PEM, or key store of the type PKCS12 or JKS. "
                            + "When empty, that of the gRPC port.");
    public static final SettingKey<String> PEER_KEY =
            TLS.text(
                    "nacos.remote.peer.rpc.tls.certPrivateKey",
                    "",
                    PATH,
                    "Private key in PEM (PKCS#8). When empty, it is in the file of the "
                            + "certificate.");
    public static final SettingKey<String> PEER_KEY_PASSWORD =
            TLS.text(
                    "nacos.remote.peer.rpc.tls.certPrivateKeyPassword",
                    "",
                    SECRET,
                    "Password of the private key or of the key store.");
    public static final SettingKey<Boolean> PEER_CLIENT_CERTIFICATE =
            TLS.shared(GUARD)
                    .flag(
                            "nacos.remote.peer.rpc.tls.mutualAuthEnable",
                            false,
                            "Requires a certificate from nodes that connect.");
    public static final SettingKey<String> PEER_TRUST =
            TLS.text(
                    "nacos.remote.peer.rpc.tls.trustCollectionCertFile",
                    "",
                    PATH,
                    "Certificates in PEM that have signed those of the nodes. When empty, those of"
                            + " the gRPC port if its certificate is used, else those in the file of"
                            + " the certificate.");

    private static final SettingGroup SERVICES = new SettingGroup("Services and instances");
    public static final SettingKey<Boolean> EXPIRE_INSTANCE =
            SERVICES.shared(EQUAL)
                    .flag(
                            "nacos.naming.expireInstance",
                            true,
                            "Removes ephemeral instances whose heartbeats have stopped; false only"
                                    + " marks them as unhealthy.");
    public static final SettingKey<Boolean> EMPTY_SERVICE_CLEAN =
            SERVICES.shared(EQUAL)
                    .flag(
                            "nacos.naming.empty-service.auto-clean",
                            true,
                            "Removes services without instances, except those that were created"
                                    + " explicitly.");
    public static final SettingKey<Duration> EMPTY_SERVICE_EXPIRY =
            SERVICES.shared(EQUAL)
                    .duration(
                            "nacos.naming.clean.empty-service.expired-time",
                            "60000ms",
                            "1s..36500d",
                            "Time after which a service without instances is removed.");
    public static final SettingKey<String> ALLOWED_NETWORKS =
            SERVICES.shared(GUARD)
                    .text(
                            "pharos.registry.allowed-networks",
                            AllowedNetworks.STANDARD,
                            new SettingType.Text(
                                    AllowedNetworks::isValid,
                                    "networks such as 10.0.0.0/8, separated by commas",
                                    true,
                                    false),
                            "Networks that health checks and UDP pushes may be sent to. ! before a"
                                    + " network excludes it, and the smallest network that"
                                    + " contains an address decides. Instances elsewhere keep"
                                    + " their health; clients elsewhere poll.");
    public static final SettingKey<Integer> METADATA_MAX =
            SERVICES.shared(EQUAL)
                    .integer(
                            "nacos.naming.service.metadata.length",
                            2 << 20,
                            "64..4194304",
                            "Maximum length of the metadata of one instance, keys and values"
                                    + " together. Unit: characters.");
    public static final SettingKey<Integer> NAMING_QUEUE_MAX =
            SERVICES.integer(
                    "pharos.registry.waiting-max",
                    1 << 16,
                    "1024..16777216",
                    "Maximum number of queued changes of ephemeral instances; further ones are"
                            + " refused as busy.");
    public static final SettingKey<Long> NAMING_MEMORY =
            SERVICES.memory(
                    "pharos.registry.memory-max",
                    5,
                    "Maximum memory for all services and instances; writes that need more are"
                            + " refused. 0 means %s of the heap.");
    public static final SettingKey<Integer> CLIENT_SHARE =
            SERVICES.integer(
                    "pharos.registry.client-share",
                    10,
                    "1..100",
                    "Percentage of pharos.registry.memory-max that one client may use while more"
                            + " than three quarters of that memory are in use. A client is a gRPC"
                            + " connection or, over HTTP, the host of the registered addresses."
                            + " Repeated registrations are always accepted. 100 means no limit.");
    public static final SettingKey<Duration> HEARTBEAT_CHECK_INTERVAL =
            SERVICES.duration(
                    "pharos.registry.expiry-check-interval",
                    "1s",
                    "100ms..30s",
                    "Interval at which the node looks for instances whose heartbeats have"
                            + " stopped.",
                    "pharos.registry.sweep");
    public static final SettingKey<Duration> RESTART_GRACE =
            SERVICES.duration(
                    "pharos.registry.restart-grace",
                    "30s",
                    "1s..1h",
                    "Time after a start for which instances from before the start stay visible"
                            + " until their clients have reconnected. While clients keep returning,"
                            + " it lasts up to ten times as long.");
    public static final SettingKey<Duration> AWAY_GRACE =
            SERVICES.shared(EQUAL)
                    .duration(
                            "pharos.registry.failover-grace",
                            "30s",
                            "1s..1h",
                            "When a node fails, time for which instances of its gRPC clients stay"
                                    + " visible until the clients have reconnected to another"
                                    + " node. It begins with the node's last report, up to 2 s"
                                    + " before the failure. While clients keep returning, it"
                                    + " lasts up to ten times as long.",
                            "pharos.registry.away-grace");
    public static final SettingKey<Duration> INITIAL_STATE_TIMEOUT =
            SERVICES.duration(
                    "pharos.registry.initial-sync-timeout",
                    "2s",
                    "0s..1m",
                    "Maximum time that a starting node waits for the ephemeral instances of other"
                            + " nodes before it serves clients.",
                    "pharos.registry.fill-max");
    public static final SettingKey<Duration> OVERRIDE_RETENTION =
            SERVICES.shared(EQUAL)
                    .duration(
                            "pharos.registry.override-retention",
                            "30d",
                            "1h..36500d",
                            "Time for which an instance that an operator disabled stays disabled"
                                    + " while it is not registered. Weight and metadata that an"
                                    + " operator set are kept for 15 minutes.",
                            "pharos.registry.amendment-retention");
    public static final SettingKey<Integer> UNUSED_OVERRIDES_MAX =
            SERVICES.shared(EQUAL)
                    .integer(
                            "pharos.registry.unused-overrides-max",
                            1000,
                            "0..20000",
                            "Maximum number of instances of one service that are not registered but"
                                    + " have settings of an operator. Beyond it, the settings of"
                                    + " the longest absent instances are removed first.",
                            "pharos.registry.amendments-idle-max");

    private static final SettingGroup DNS = new SettingGroup("DNS");
    public static final SettingKey<Boolean> DNS_ENABLED =
            DNS.shared(GUARD)
                    .flag(
                            "nacos.naming.dns.enabled",
                            false,
                            "Answers DNS queries for services, without a login.");
    public static final SettingKey<Integer> DNS_PORT =
            DNS.integer("nacos.naming.dns.port", 5353, "1..65535", "Port of DNS, for UDP and TCP.");
    public static final SettingKey<String> DNS_ADDRESS =
            DNS.text(
                    "nacos.naming.dns.bind-address",
                    "",
                    address("an IP address or host name of this machine, or empty"),
                    "Address on which DNS listens; that of server.address when empty.");
    public static final SettingKey<String> DNS_SUFFIX =
            DNS.shared(EQUAL)
                    .text(
                            "nacos.naming.dns.domain-suffix",
                            "nacos",
                            new SettingType.Text(
                                    text ->
                                            text.length() <= 200
                                                    && text.matches(
                                                            "[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?"),
                                    "a domain name of at most 200 characters"),
                            "End of all names. Queries for other names are refused.");
    public static final SettingKey<String> DNS_NAMESPACES =
            DNS.shared(GUARD)
                    .text(
                            "nacos.naming.dns.namespace",
                            "public",
                            new SettingType.Text(
                                    text -> !CommaList.parse(text).isEmpty(),
                                    "ids of namespaces, separated by commas"),
                            "Namespaces that DNS shows. Names without a namespace are in the first"
                                    + " one.");
    public static final SettingKey<String> DNS_DEFAULT_GROUP =
            DNS.shared(EQUAL)
                    .text(
                            "nacos.naming.dns.default-group",
                            "DEFAULT_GROUP",
                            ANY,
                            "Group of names without a group.");
    public static final SettingKey<Duration> DNS_TTL =
            DNS.shared(EQUAL)
                    .duration(
                            "nacos.naming.dns.ttl",
                            "60s",
                            "0s..1d",
                            "Time for which clients may keep an answer, and so call an instance"
                                    + " that is gone.");

    private static final SettingGroup PUSH = new SettingGroup("Push");
    public static final SettingKey<Duration> PUSH_WINDOW_MIN =
            PUSH.duration(
                    "pharos.push.window-min",
                    "5ms",
                    "1ms..10s",
                    "Time for which the first change of a service is held back, so that further"
                            + " changes are pushed together with it.");
    public static final SettingKey<Duration> PUSH_WINDOW_MAX =
            PUSH.duration(
                    "pharos.push.window-max",
                    "500ms",
                    "1ms..60s",
                    "Upper limit of pharos.push.window-min, which doubles while changes of the"
                            + " service continue.");
    public static final SettingKey<Duration> PUSH_RETRY_MIN =
            PUSH.duration(
                    "pharos.push.retry-min",
                    "1s",
                    "10ms..60s",
                    "Time after which an unacknowledged push is repeated with the current state;"
                            + " doubles with each repetition.");
    public static final SettingKey<Duration> PUSH_RETRY_MAX =
            PUSH.duration(
                    "pharos.push.retry-max",
                    "60s",
                    "100ms..1h",
                    "Maximum time between two repetitions of an unacknowledged push.");
    public static final SettingKey<Integer> PUSH_QUEUE_MAX =
            PUSH.integer(
                    "pharos.push.waiting-max",
                    1 << 17,
                    "1024..16777216",
                    "Maximum number of changes and subscriptions that are queued for the push"
                            + " dispatcher.");
    public static final SettingKey<Long> PUSH_MEMORY =
            PUSH.memory(
                    "pharos.push.memory-max",
                    5,
                    "Maximum memory for subscriptions, listeners and long polls of all clients;"
                            + " further ones are refused. 0 means %s of the heap, or less when"
                            + " the other memory limits are larger than by default.");

    public static final SettingKey<Integer> SERVICE_PATTERNS_MAX =
            PUSH.shared(EQUAL)
                    .integer(
                            "nacos.naming.fuzzy.watch.max.pattern.count",
                            20,
                            "1..100000",
                            "Maximum number of patterns by which all clients of a node together"
                                    + " watch services.");
    public static final SettingKey<Integer> SERVICE_MATCHES_MAX =
            PUSH.shared(EQUAL)
                    .integer(
                            "nacos.naming.fuzzy.watch.max.pattern.match.service.count",
                            500,
                            "1..100000",
                            "Maximum number of services that a client is told for one pattern.");
    public static final SettingKey<Integer> CONFIG_PATTERNS_MAX =
            PUSH.shared(EQUAL)
                    .integer(
                            "nacos.config.fuzzy.watch.max.pattern.count",
                            20,
                            "1..100000",
                            "Maximum number of patterns by which all clients of a node together"
                                    + " watch configurations.");
    public static final SettingKey<Integer> CONFIG_MATCHES_MAX =
            PUSH.shared(EQUAL)
                    .integer(
                            "nacos.config.fuzzy.watch.max.pattern.match.config.count",
                            500,
                            "1..100000",
                            "Maximum number of configurations that a client is told for one"
                                    + " pattern.");

    private static final SettingGroup CONFIGURATIONS = new SettingGroup("Configurations");
    public static final SettingKey<Long> CONTENT_MAX =
            CONFIGURATIONS
                    .shared(EQUAL)
                    .size(
                            "maxContent",
                            "10MB",
                            "1KB..256MB",
                            "Maximum size of the content of one configuration.");
    public static final SettingKey<Duration> HISTORY_RETENTION =
            CONFIGURATIONS
                    .shared(EQUAL)
                    .duration(
                            "nacos.config.retention.days",
                            "30d",
                            "1d..36500d",
                            "Maximum age of the history of configurations.");
    public static final SettingKey<Integer> HISTORY_VERSIONS =
            CONFIGURATIONS
                    .shared(EQUAL)
                    .integer(
                            "pharos.config.history-versions",
                            100,
                            "1..256",
                            "Maximum number of history entries of one configuration. Older ones are"
                                    + " removed every ten minutes.");
    public static final SettingKey<Long> CONFIG_MEMORY =
            CONFIGURATIONS.memory(
                    "pharos.config.memory-max",
                    4,
                    "Maximum memory for all configurations and namespaces; writes that need more"
                            + " are refused. 0 means %s of the heap.");
    public static final SettingKey<Long> HISTORY_MEMORY =
            CONFIGURATIONS.memory(
                    "pharos.config.history-memory-max",
                    10,
                    "Maximum memory for the history of configurations, without contents; beyond"
                            + " it, the oldest entries are removed. 0 means %s of the heap.");
    public static final SettingKey<Long> HISTORY_SIZE =
            CONFIGURATIONS
                    .shared(EQUAL)
                    .size(
                            "pharos.config.history-size-max",
                            "4GB",
                            "1MB..16384GB",
                            "Maximum disk space for the contents in the history of configurations;"
                                    + " beyond it, the oldest entries are removed. The files may"
                                    + " temporarily take twice as much.");

    public static final SettingKey<String> ENCRYPTION_KEY_FILE =
            CONFIGURATIONS.text(
                    "pharos.encryption.key-file",
                    "",
                    PATH,
                    "File with the keys for configurations named cipher-*, the same on all"
                            + " nodes. New keys in it take"
                            + " effect without a restart. Encryption begins with pharos"
                            + " encryption start.");
    private static final SettingGroup LOCKS = new SettingGroup("Locks");
    public static final SettingKey<Duration> LOCK_LEASE =
            LOCKS.shared(EQUAL)
                    .duration(
                            "nacos.lock.default_expire_time",
                            "30000ms",
                            "1s..1d",
                            "Lease of a lock for which the client names no duration. Client 3.3"
                                    + " renews it every 10 s, so it must be well above that.");
    public static final SettingKey<Duration> LOCK_LEASE_MAX =
            LOCKS.shared(EQUAL)
                    .duration(
                            "nacos.lock.max_expire_time",
                            "1800000ms",
                            "1s..1d",
                            "Longest lease of a lock.");

    private static final SettingGroup WEBHOOKS = new SettingGroup("Webhooks");
    public static final SettingKey<String> WEBHOOK_NETWORKS =
            WEBHOOKS.shared(GUARD)
                    .text(
                            "pharos.webhooks.allowed-networks",
                            AllowedNetworks.STANDARD
                                    + ",!127.0.0.0/8,!::1,!100.100.100.200,!fd00:ec2::254",
                            new SettingType.Text(
                                    AllowedNetworks::isValid,
                                    "networks such as 10.0.0.0/8, separated by commas",
                                    true,
                                    false),
                            "Networks that webhooks may be sent to, written like those of the"
                                    + " registry. The default excludes loopback, link-local and"
                                    + " multicast addresses, and the metadata services of clouds.");
    public static final SettingKey<Duration> WEBHOOK_SERVICE_DELAY =
            WEBHOOKS.shared(EQUAL)
                    .duration(
                            "pharos.webhooks.service-delay",
                            "10s",
                            "1s..1h",
                            "Time for which a service has had no healthy and enabled instance"
                                    + " before webhooks are told.");

    private static final SettingGroup DURABLE_CHANGES = new SettingGroup("Durable changes");
    public static final SettingKey<Integer> LOG_QUEUE_MAX =
            DURABLE_CHANGES.integer(
                    "pharos.log.waiting-max",
                    1 << 14,
                    "16..1048576",
                    "Maximum number of durable changes that wait to be written; further ones are"
                            + " refused as busy.");
    public static final SettingKey<Long> LOG_QUEUE_SIZE_MAX =
            DURABLE_CHANGES.size(
                    "pharos.log.waiting-size-max",
                    "32MB",
                    "1MB..4GB",
                    "Maximum total size of the durable changes that wait to be written. A single"
                            + " change may be larger.");
    public static final SettingKey<Duration> LOG_TIMEOUT =
            DURABLE_CHANGES.duration(
                    "pharos.log.write-timeout",
                    "10s",
                    "100ms..5m",
                    "Maximum time that a request waits for a durable change. After that it fails"
                            + " with an unknown outcome: the change may still happen.",
                    "pharos.log.patience");
    public static final SettingKey<Long> SNAPSHOT_SIZE =
            DURABLE_CHANGES.size(
                    "pharos.snapshot.size",
                    "16MB",
                    "64KB..16GB",
                    "Size of the log after which a snapshot is taken and the log truncated, or"
                            + " the size of the last snapshot if that is larger.");
    public static final SettingKey<Integer> SNAPSHOT_ENTRIES =
            DURABLE_CHANGES.integer(
                    "pharos.snapshot.entries",
                    100_000,
                    "100..100000000",
                    "Number of log entries after which a snapshot is taken.");
    public static final SettingKey<Duration> SNAPSHOT_INTERVAL =
            DURABLE_CHANGES.duration(
                    "pharos.snapshot.interval",
                    "1h",
                    "1s..30d",
                    "Time after which a snapshot is taken, if anything has changed.",
                    "pharos.snapshot.every");
    public static final SettingKey<Duration> ELECTION_TIMEOUT =
            DURABLE_CHANGES
                    .shared(EQUAL)
                    .duration(
                            "pharos.raft.election-timeout",
                            "500ms",
                            "100ms..60s",
                            "Time without a message from the leader after which a node starts an"
                                    + " election.");
    public static final SettingKey<Duration> ELECTION_DELAY_MAX =
            DURABLE_CHANGES.duration(
                    "pharos.raft.election-delay-max",
                    "150ms",
                    "50ms..10s",
                    "Upper limit of the random delay that is added to"
                            + " pharos.raft.election-timeout, so that nodes do not start"
                            + " elections at the same time.");

    private static final SettingGroup HTTP = new SettingGroup("HTTP");
    public static final SettingKey<Long> HTTP_HEAD_MAX =
            HTTP.shared(EQUAL)
                    .size(
                            "pharos.http.head-max",
                            "512KB",
                            "8KB..4MB",
                            "Maximum size of the request line, and of all headers.");
    public static final SettingKey<Long> HTTP_BODY_MAX =
            HTTP.shared(EQUAL)
                    .size(
                            "pharos.http.body-max",
                            "33MB",
                            "64KB..1GB",
                            "Maximum size of a request body. Percent-encoding can triple the size"
                                    + " of a content.");
    public static final SettingKey<Long> HTTP_INBOUND_MAX =
            HTTP.memory(
                    "pharos.http.inbound-max",
                    6,
                    "Maximum total size of all request bodies that are being received or"
                            + " processed. 0 means %s of the heap, but at least one body of"
                            + " maximum size.",
                    "pharos.http.arriving-max");
    public static final SettingKey<Long> HTTP_UNREAD_MAX =
            HTTP.memory(
                    "pharos.http.unread-max",
                    8,
                    "Maximum total size of responses that clients have not read yet, without"
                            + " contents that several responses share. 0 means %s of the heap.");
    public static final SettingKey<Duration> HTTP_IDLE_TIMEOUT =
            HTTP.duration(
                    "pharos.http.idle-timeout",
                    "90s",
                    "1s..24h",
                    "Time after which a connection without requests is closed.");
    public static final SettingKey<Duration> HTTP_REQUEST_TIMEOUT =
            HTTP.duration(
                    "pharos.http.request-timeout",
                    "30s",
                    "1s..1h",
                    "Maximum time for receiving a complete request.");
    public static final SettingKey<Duration> HTTP_WRITE_TIMEOUT =
            HTTP.duration(
                    "pharos.http.write-timeout",
                    "30s",
                    "1s..1h",
                    "Time after which a connection is closed when the client reads nothing of its"
                            + " response.");
    public static final SettingKey<Duration> HTTP_LINGER =
            HTTP.duration(
                    "pharos.http.linger",
                    "2s",
                    "0s..60s",
                    "Time for which a connection stays open after an error response while the"
                            + " client is still sending, so that it can read the error.");
    public static final SettingKey<Integer> HTTP_CONNECTIONS_MAX =
            HTTP.integer(
                    "pharos.http.connections-max",
                    50_000,
                    "1..1000000",
                    "Maximum number of open HTTP connections; further ones get an error response"
                            + " and are closed.");
    public static final SettingKey<Integer> HTTP_LONG_POLLS_MAX =
            HTTP.integer(
                    "pharos.http.long-polls-max",
                    40_000,
                    "1..1000000",
                    "Maximum number of waiting long polls; further ones are refused as busy.",
                    "pharos.http.parked-max");
    public static final SettingKey<Integer> HTTP_BLOCKING_MAX =
            HTTP.integer(
                    "pharos.http.blocking-max",
                    256,
                    "1..10000",
                    "Maximum number of concurrent requests that may block.");
    public static final SettingKey<String> HTTP_ORIGINS =
            HTTP.shared(GUARD)
                    .text(
                            "pharos.http.origins",
                            "*",
                            ANY_OR_EMPTY,
                            "Origins whose web pages may read responses in a browser (CORS),"
                                    + " separated by commas; * allows all, empty allows none.");
    public static final SettingKey<Boolean> HTTP_ACCESS_LOG =
            HTTP.flag(
                    "pharos.http.access-log",
                    false,
                    "Writes a line for each HTTP request to logs/access.log.",
                    "server.tomcat.accesslog.enabled",
                    "tomcat.accesslog.enabled");
    public static final SettingKey<String> ACTUATOR =
            HTTP.shared(GUARD)
                    .text(
                            "management.endpoints.web.exposure.include",
                            "health,prometheus",
                            ANY,
                            "Endpoints below /actuator, separated by commas: prometheus serves the"
                                    + " metrics of this node, * serves all. health is always"
                                    + " served.");
    public static final SettingKey<Boolean> PROMETHEUS_DISCOVERY =
            HTTP.shared(GUARD)
                    .flag(
                            "nacos.prometheus.metrics.enabled",
                            false,
                            "Serves the instances at /prometheus, for the HTTP service discovery of"
                                    + " Prometheus. Where clients need a login, it takes HTTP"
                                    + " Basic.");

    private static final SettingGroup GRPC = new SettingGroup("gRPC");
    public static final SettingKey<Long> GRPC_MESSAGE_MAX =
            GRPC.shared(EQUAL)
                    .size(
                            "nacos.remote.server.grpc.sdk.max-inbound-message-size",
                            "10MB",
                            "64KB..1GB",
                            "Maximum size of a message from a gRPC client. Above 10MB, the node may"
                                    + " also send messages of this size, so clients must accept"
                                    + " them (their setting"
                                    + " nacos.remote.client.grpc.maxinbound.message.size).",
                            "nacos.remote.server.grpc.maxinbound.message.size");
    public static final SettingKey<Integer> GRPC_CALLS_MAX =
            GRPC.integer(
                    "pharos.grpc.calls-max",
                    1000,
                    "10..1000000",
                    "Maximum number of concurrent calls of one gRPC client.");
    public static final SettingKey<Integer> GRPC_RESETS_MAX =
            GRPC.integer(
                    "pharos.grpc.resets-max",
                    1000,
                    "10..1000000",
                    "Maximum number of calls that one gRPC client may cancel within ten seconds.");
    public static final SettingKey<Long> GRPC_SETUP_MAX =
            GRPC.size(
                    "pharos.grpc.setup-max",
                    "64KB",
                    "4KB..1MB",
                    "Maximum size of the connection set-up message of a gRPC client, including"
                            + " its labels, and of messages before it.");
    public static final SettingKey<Long> GRPC_INBOUND_MAX =
            GRPC.memory(
                    "pharos.grpc.inbound-max",
                    8,
                    "Maximum total size of all messages that are being received from gRPC"
                            + " clients. 0 means %s of the heap, but at least one message of"
                            + " maximum size.",
                    "pharos.grpc.arriving-max");
    public static final SettingKey<Duration> GRPC_MESSAGE_TIMEOUT =
            GRPC.duration(
                    "pharos.grpc.message-timeout",
                    "30s",
                    "1s..1h",
                    "Maximum time for receiving a complete message from a gRPC client.");
    public static final SettingKey<Duration> GRPC_PING_INTERVAL_MIN =
            GRPC.duration(
                    "pharos.grpc.ping-interval-min",
                    "10s",
                    "100ms..1h",
                    "Minimum interval between HTTP/2 pings of a gRPC client.",
                    "pharos.grpc.ping-every-min");
    public static final SettingKey<Integer> GRPC_PUSHES_MAX =
            GRPC.integer(
                    "pharos.grpc.pushes-max",
                    10_000,
                    "100..10000000",
                    "Maximum number of services and configurations whose changes wait to be"
                            + " pushed to one gRPC client; beyond it, the connection is closed.");
    public static final SettingKey<Integer> GRPC_UNACKED_MAX =
            GRPC.integer(
                    "pharos.grpc.unacked-max",
                    10_000,
                    "10..10000000",
                    "Maximum number of unacknowledged pushes to one gRPC client; further ones"
                            + " wait.");
    public static final SettingKey<Long> GRPC_ANSWERS_MAX =
            GRPC.size(
                    "pharos.grpc.responses-max",
                    "32MB",
                    "1MB..1GB",
                    "Maximum total size of responses that one gRPC client has requested but not"
                            + " read; further requests are refused.",
                    "pharos.grpc.answers-max");
    public static final SettingKey<Long> GRPC_UNREAD_MAX =
            GRPC.memory(
                    "pharos.grpc.unread-max",
                    4,
                    "Maximum total size of messages that all gRPC clients have not read yet;"
                            + " beyond it, large messages wait. 0 means %s of the heap.");
    public static final SettingKey<Duration> GRPC_SETUP_TIMEOUT =
            GRPC.duration(
                    "pharos.grpc.setup-timeout",
                    "10s",
                    "100ms..60s",
                    "Maximum time until a new gRPC client sends its connection set-up message.");
    public static final SettingKey<Duration> GRPC_QUIET_AFTER_SETUP =
            GRPC.duration(
                    "pharos.grpc.quiet-after-setup",
                    "100ms",
                    "0ms..10s",
                    "Time after the connection set-up during which nothing is pushed to a gRPC"
                            + " client, because it is not ready yet.");
    public static final SettingKey<Duration> GRPC_IDLE_TIMEOUT =
            GRPC.duration(
                    "pharos.grpc.idle-check-after",
                    "20s",
                    "1s..1h",
                    "Time without messages after which the node checks whether a gRPC client is"
                            + " alive.",
                    "pharos.grpc.silence");
    public static final SettingKey<Duration> GRPC_DETECTION_TIMEOUT =
            GRPC.duration(
                    "pharos.grpc.detection-timeout",
                    "5s",
                    "100ms..60s",
                    "Maximum time for a gRPC client to answer the check whether it is alive.");
    public static final SettingKey<Duration> GRPC_ACK_TIMEOUT =
            GRPC.duration(
                    "pharos.grpc.ack-timeout",
                    "5s",
                    "100ms..60s",
                    "Maximum time for a gRPC client to acknowledge a push.");
    public static final SettingKey<Duration> GRPC_BLOCKED_TIMEOUT =
            GRPC.duration(
                    "pharos.grpc.blocked-timeout",
                    "10s",
                    "1s..1h",
                    "Time after which a gRPC connection is closed when the client reads none of"
                            + " the waiting messages.");

    private static final List<SettingGroup> GROUPS =
            List.of(
                    ADDRESSES,
                    CLUSTER,
                    ACCOUNTS,
                    LDAP,
                    TLS,
                    SERVICES,
                    DNS,
                    PUSH,
                    CONFIGURATIONS,
                    LOCKS,
                    WEBHOOKS,
                    DURABLE_CHANGES,
                    HTTP,
                    GRPC);

    private SettingKeys() {}

    static List<SettingGroup> groups() {
        return GROUPS;
    }

    /** Returns all settings in the order of the documentation. */
    public static List<SettingKey<?>> all() {
        return GROUPS.stream().<SettingKey<?>>flatMap(group -> group.keys().stream()).toList();
    }

    private static SettingType.Text address(String bound) {
        return new SettingType.Text(
                text -> text.isEmpty() || text.matches(NAME_OR_IPV4 + "|" + IPV6), bound);
    }
}
