package dev.pharos.server.settings;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.server.api.grpc.GrpcLimits;
import dev.pharos.server.api.http.HttpLimits;
import dev.pharos.server.auth.TokenKey;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.replication.ReplicationSettings;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.hold.StoreKnowledge;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.service.naming.PatternSubscriptionService;
import dev.pharos.server.service.retention.RetentionJob;
import dev.pharos.server.settings.SettingGroup.Declaration;
import dev.pharos.server.settings.SettingKey.Text;
import dev.pharos.server.settings.SettingKey.Trait;
import dev.pharos.server.settings.SettingKey.Unit;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.TrustedNetworks;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Declares all settings.
 *
 * <p>Settings that also exist in Nacos keep Nacos' names. All other names begin with {@code
 * pharos.}. No name may begin with {@code pharos.port} or {@code pharos.service}, because
 * Kubernetes and Docker set variables such as {@code PHAROS_PORT} automatically.
 *
 * <p>The settings reference and the sample settings file are generated from this class. {@code
 * ComponentSettings} copies the values into a record for each component.
 */
public final class SettingKeys {
    /** The value of {@link #PREVIOUS_SECRET} for a cluster that has had no secret. */
    public static final String NO_SECRET = "none";

    /** The value of {@link #SECOND_TOKEN_KEY} for the key that the cluster generates. */
    public static final String GENERATED_KEY = "generated";

    /** The value of {@link #CLUSTER_SECRET} that makes the cluster generate a secret. */
    public static final String SECRET_MADE = "generate";

    /** The value of {@link #WEBHOOK_CONSOLE_URL} that turns the links to the console off. */
    public static final String NO_LINKS = "none";

    private static final Text ANY = new Text(_ -> true, new Phrase("any text"));
    private static final Text ANY_OR_EMPTY =
            new Text(ANY.accepted(), ANY.bound(), Trait.ACCEPTS_EMPTY);
    private static final Text SECRET = new Text(ANY.accepted(), ANY.bound(), Trait.SECRET);
    private static final Text KEY_OR_GENERATED =
            new Text(
                    text ->
                            text.isEmpty()
                                    || text.equals(GENERATED_KEY)
                                    || (TokenKey.of(text).isPresent()
                                            && !TokenKey.isPublished(text)),
                    new Phrase("'generated', or your own key of at least 32 bytes in Base64"),
                    Trait.SECRET);

    /**
     * The type of settings whose value is a file path. It rejects Windows paths that were written
     * with single backslashes. A properties file treats a backslash as an escape character, so such
     * a path arrives with missing backslashes or with control characters.
     */
    private static final Text PATH =
            new Text(
                    text -> !text.matches("(?s)[\"'].*|[A-Za-z]:[^/\\\\].*|.*\\p{Cntrl}.*"),
                    new Phrase("a path with / as separator"));

    private static final String NAME_OR_IPV4 = "[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9.])?";
    private static final String IPV6 = "\\[?[0-9A-Fa-f.]*(:[0-9A-Fa-f.]*){2,8}(%[\\w.-]+)?]?";
    private static final Text ADDRESS =
            new Text(
                    text -> text.isEmpty() || text.matches(NAME_OR_IPV4 + "|" + IPV6),
                    new Phrase("an IP address or host name, or empty"));
    private static final Text OWN_ADDRESS =
            new Text(
                    ADDRESS.accepted(),
                    new Phrase("an IP address or host name of this machine, or empty"));
    private static final Text PATH_PREFIX =
            new Text(
                    text -> text.isEmpty() || text.matches("(/[A-Za-z0-9._~-]+)+|/"),
                    new Phrase(
                            "a path such as /nacos; if you want no path prefix, use / or an empty"
                                    + " value"),
                    Trait.ACCEPTS_EMPTY);

    private static final Text NETWORKS =
            new Text(
                    AllowedNetworks::isValid,
                    new Phrase("networks such as 10.0.0.0/8, separated by commas"),
                    Trait.ACCEPTS_EMPTY);
    private static final Text CONSOLE_URL =
            new Text(
                    text ->
                            text.isEmpty()
                                    || text.equals(NO_LINKS)
                                    || text.matches("https?://[\\w.:\\[\\]-]+(/[\\w.~%/-]*)?"),
                    new Phrase("a URL such as https://pharos.example.com/nacos/, none, or empty"));
    private static final Text DOMAIN =
            new Text(
                    text ->
                            text.length() <= 200
                                    && text.matches("[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?"),
                    new Phrase("a domain name of at most 200 characters"));
    private static final Text NAMESPACES =
            new Text(
                    text -> !CommaList.parse(text).isEmpty(),
                    new Phrase("namespace ids, separated by commas"));
    private static final Text SWITCH =
            new Text(text -> text.matches("(?i)|true|false"), new Phrase("true, false, or empty"));
    private static final Text CLIENT_CERTIFICATE =
            new Text(
                    text -> text.toLowerCase(Locale.ROOT).matches("none|want|need"),
                    new Phrase("none, want or need"));

    private static final SettingGroup ADDRESSES = new SettingGroup("Addresses and folders");
    public static final SettingKey<Integer> PORT =
            ADDRESSES.free(
                    SettingKey.integer("server.port", 8848, "0..65535"),
                    "The HTTP port. With 0, the operating system chooses a free port.",
                    "nacos.server.main.port",
                    "nacos.server.port",
                    "nacos.application.port");
    public static final SettingKey<Integer> GRPC_PORT_OFFSET =
            ADDRESSES.equal(
                    SettingKey.integer("nacos.server.grpc.port.offset", 1000, "-65535..65535"),
                    "The number that is added to server.port to get the gRPC port. Nacos"
                            + " 2.x and 3.x clients must use the same offset.");
    public static final SettingKey<String> LISTEN_ADDRESS =
            ADDRESSES.free(
                    SettingKey.text("server.address", "", OWN_ADDRESS),
                    "The address to listen on. If empty, the node listens on all addresses.");
    public static final SettingKey<String> ANNOUNCED_ADDRESS =
            ADDRESSES.free(
                    SettingKey.text("nacos.inetutils.ip-address", "", ADDRESS),
                    "The address that this node announces to other nodes and to clients. It may be"
                            + " the address of a proxy. If empty, the node uses the first IPv4"
                            + " address of this machine that is neither loopback nor link-local."
                            + " Without such an address, it uses an IPv6 address. If"
                            + " a host name cannot be resolved, the node logs a warning when it"
                            + " starts.",
                    "nacos.server.ip");
    public static final SettingKey<String> CONTEXT_PATH =
            ADDRESSES.equal(
                    SettingKey.text("server.servlet.contextPath", "/nacos", PATH_PREFIX),
                    "The prefix of all HTTP paths.",
                    "server.contextPath",
                    "server.servlet.context-path",
                    "nacos.server.contextPath");
    public static final SettingKey<Integer> CONSOLE_PORT =
            ADDRESSES.free(
                    SettingKey.integer("nacos.console.port", 0, "0..65535"),
                    "A second HTTP port that also serves the APIs for web consoles. With 0, no"
                            + " second port is opened. If the port is in use, the node logs a"
                            + " warning and starts without it.");
    public static final SettingKey<String> CONSOLE_CONTEXT_PATH =
            ADDRESSES.equal(
                    SettingKey.text("nacos.console.contextPath", "", PATH_PREFIX),
                    "The prefix of the HTTP paths on nacos.console.port.");
    public static final SettingKey<String> LOGS_FOLDER =
            ADDRESSES.free(
                    SettingKey.text("pharos.logs", "", PATH),
                    "The folder for the log files. If empty, the node uses the subfolder logs/ of"
                            + " the data folder.");

    private static final SettingGroup CLUSTER = new SettingGroup("Cluster");
    public static final SettingKey<Boolean> STANDALONE =
            CLUSTER.free(
                    SettingKey.flag("nacos.standalone", true),
                    "If true, the node runs alone. If false, it is part of a cluster. When you use"
                            + " bin/startup.sh, the default is false, and you can also choose the"
                            + " mode with the flag -m or the variable MODE.");
    public static final SettingKey<String> MEMBER_LIST =
            CLUSTER.free(
                    SettingKey.text("nacos.member.list", "", ANY),
                    "The node list of the cluster. Give the nodes as HOST:PORT, separated by"
                            + " commas, or give one DNS name that resolves to all nodes. If this is"
                            + " set, pharos.cluster.file is not used.",
                    "member.list");
    public static final SettingKey<String> CLUSTER_FILE =
            CLUSTER.free(
                    SettingKey.text("pharos.cluster.file", "conf/cluster.conf", PATH),
                    "The file that lists the nodes of the cluster. The node reloads the file when"
                            + " it changes, and never writes to it.");
    public static final SettingKey<Integer> CLUSTER_SIZE =
            CLUSTER.free(
                    SettingKey.integer("pharos.cluster.size", 0, "0..1000"),
                    "The number of nodes that a new cluster waits for before it starts. This"
                            + " setting applies only if the node list is a single DNS name. With 0,"
                            + " the cluster waits until the DNS name resolves to at least three"
                            + " addresses. These addresses must then stay the same for 10 s.");
    public static final SettingKey<String> CLUSTER_SECRET =
            CLUSTER.add(
                    Agreement.HANDSHAKE,
                    SettingKey.text("pharos.cluster.secret", "", SECRET),
                    "The shared secret that the nodes use to authenticate each other."
                            + " Without a secret, a node trusts every process that connects"
                            + " from an address in the node list. If you set the value to"
                            + " 'generate', the node that creates the cluster generates a"
                            + " secret. Run 'pharos cluster token' on that node to get the"
                            + " secret for the other nodes.");
    public static final SettingKey<String> PREVIOUS_SECRET =
            CLUSTER.free(
                    SettingKey.text("pharos.cluster.previous-secret", "", SECRET),
                    "A second secret that this node accepts, so that you can change"
                            + " pharos.cluster.secret one node at a time. The value 'none' accepts"
                            + " nodes that have no secret yet. Remove this setting when all nodes"
                            + " have the new secret.");
    public static final SettingKey<Integer> PEER_PORT_OFFSET =
            CLUSTER.equal(
                    SettingKey.integer("pharos.peer.port-offset", -1000, "-65535..65535"),
                    "The number that is added to server.port to get the peer port, on which"
                            + " the nodes talk to each other. It must be the same on all"
                            + " nodes. To override the peer port of one node, add"
                            + " ?raft_port=PORT to its entry in the node list.");

    private static final SettingGroup ACCOUNTS = new SettingGroup("Accounts");
    public static final SettingKey<Boolean> AUTH_CLIENTS =
            ACCOUNTS.guard(
                    SettingKey.flag("nacos.core.auth.enabled", false),
                    "Requires clients to log in, over both gRPC and HTTP. It also requires"
                            + " a login for the APIs v1 and v2. If false, anybody in the"
                            + " trusted networks can read and change services, and a"
                            + " configuration whose name they know.",
                    "nacos.auth.enable");
    public static final SettingKey<Boolean> AUTH_REPORT_ONLY =
            ACCOUNTS.equal(
                    SettingKey.flag("pharos.auth.report-only", false),
                    "Lists the clients that would be refused if nacos.core.auth.enabled were true."
                            + " The node still serves them. This setting has no effect while"
                            + " nacos.core.auth.enabled is true.");

    public static final SettingKey<Boolean> AUTH_ADMIN =
            ACCOUNTS.guard(
                    SettingKey.flag("nacos.core.auth.admin.enabled", true),
                    "Requires a login for operators' requests in all API versions,"
                            + " such as searches, exports and the history. If false, callers"
                            + " in the trusted networks need no login for them, unless"
                            + " nacos.core.auth.enabled is true.",
                    "nacos.auth.admin.enable");
    public static final SettingKey<Boolean> AUTH_CONSOLE =
            ACCOUNTS.guard(
                    SettingKey.flag("nacos.core.auth.console.enabled", true),
                    "Requires a login for the console API v3, and for managing users, roles"
                            + " and permissions.",
                    "nacos.auth.console.enable");
    public static final SettingKey<String> TRUSTED_NETWORKS =
            ACCOUNTS.guard(
                    SettingKey.text(
                            "pharos.auth.trusted-networks",
                            TrustedNetworks.DEFAULT,
                            new Text(
                                    TrustedNetworks::isValid,
                                    new Phrase(
                                            "the word default, or networks such as"
                                                    + " 10.0.0.0/8, separated by commas"))),
                    "The networks whose callers can be served without a login, also"
                            + " over DNS. The word 'default' stands for loopback, 10.0.0.0/8,"
                            + " 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10, fc00::/7,"
                            + " link-local addresses, and the addresses of this node and of"
                            + " the members. To add a network, write 'default,203.0.113.0/24'."
                            + " Put ! before a network to exclude it.");
    public static final SettingKey<Boolean> FIRST_ADMIN =
            ACCOUNTS.equal(
                    SettingKey.flag("pharos.auth.first-admin", true),
                    "If true, the first start of the cluster creates the administrator 'nacos' and"
                            + " prints a random password on the terminal. If false, the first call"
                            + " of POST /v3/auth/user/admin creates the administrator, as in Nacos."
                            + " That call needs no login in the trusted networks, so whoever"
                            + " makes it first becomes the"
                            + " administrator.");
    public static final SettingKey<String> TOKEN_KEY =
            ACCOUNTS.guard(
                    SettingKey.text("nacos.core.auth.plugin.nacos.token.secret.key", "", SECRET),
                    "The key that signs access tokens. It must be at least 32 bytes encoded"
                            + " in Base64, and the same on all nodes. If empty, the cluster"
                            + " generates a key.",
                    "nacos.core.auth.default.token.secret.key",
                    "nacos.auth.token",
                    "nacos.plugin.auth.nacos.token.secret.key");
    public static final SettingKey<String> SECOND_TOKEN_KEY =
            ACCOUNTS.guard(
                    SettingKey.text("pharos.auth.second-token-key", "", KEY_OR_GENERATED),
                    "A second key whose access tokens this node accepts, so that you"
                            + " can change the signing key one node at a time. The node signs"
                            + " no tokens with the second key. The value 'generated' stands"
                            + " for the key that the cluster generates. Remove this setting"
                            + " when the change is complete.");
    public static final SettingKey<Duration> TOKEN_LIFE =
            ACCOUNTS.equal(
                    SettingKey.duration(
                            "nacos.core.auth.plugin.nacos.token.expire.seconds",
                            "18000s",
                            "60s..365d"),
                    "How long an access token is valid. Clients renew their tokens before"
                            + " they expire.",
                    "nacos.core.auth.default.token.expire.seconds",
                    "nacos.auth.token.expire.seconds",
                    "nacos.plugin.auth.nacos.token.expire.seconds");
    public static final SettingKey<Boolean> SERVER_IDENTITY =
            ACCOUNTS.guard(
                    SettingKey.flag("pharos.auth.server-identity", false),
                    "Accepts the server identity of Nacos as an administrator's"
                            + " login. It is off by default, because many settings files have"
                            + " an identity that is publicly known.");
    public static final SettingKey<String> IDENTITY_KEY =
            ACCOUNTS.guard(
                    SettingKey.text("nacos.core.auth.server.identity.key", "", ANY_OR_EMPTY),
                    "The name of an HTTP header that tools can send instead of logging in. A"
                            + " request has all permissions if this header contains the value of"
                            + " nacos.core.auth.server.identity.value. This needs"
                            + " pharos.auth.server-identity=true.",
                    "nacos.auth.identity.key");
    public static final SettingKey<String> IDENTITY_VALUE =
            ACCOUNTS.guard(
                    SettingKey.text("nacos.core.auth.server.identity.value", "", SECRET),
                    "The secret that a tool must send in an HTTP header to get all permissions"
                            + " without logging in. The name of the header is set by"
                            + " nacos.core.auth.server.identity.key. This needs"
                            + " pharos.auth.server-identity=true.",
                    "nacos.auth.identity.value");

    private static final SettingGroup LDAP = new SettingGroup("LDAP");
    public static final SettingKey<String> AUTH_SYSTEM =
            LDAP.guard(
                    SettingKey.text("nacos.core.auth.system.type", "nacos", ANY),
                    "Set this to 'ldap' for logins through an LDAP directory, to 'oidc' for single"
                            + " sign-on, or to 'ldap,oidc' for both. Local accounts keep working.",
                    "nacos.auth.system.type",
                    "nacos.plugin.auth.type");
    public static final SettingKey<String> LDAP_URL =
            LDAP.equal(
                    SettingKey.text("nacos.core.auth.ldap.url", "ldap://localhost:389", ANY),
                    "The URL of the LDAP server, starting with ldap:// or ldaps://. You can"
                            + " list several servers, separated by spaces. They are tried"
                            + " in order.",
                    "nacos.plugin.auth.ldap.url");
    public static final SettingKey<String> LDAP_BASE =
            LDAP.guard(
                    SettingKey.text(
                            "nacos.core.auth.ldap.basedc", "dc=example,dc=org", ANY_OR_EMPTY),
                    "The base DN under which users are searched.",
                    "nacos.plugin.auth.ldap.base-dn");
    public static final SettingKey<String> LDAP_BIND_DN =
            LDAP.free(
                    SettingKey.text(
                            "nacos.core.auth.ldap.userDn",
                            "cn=admin,dc=example,dc=org",
                            ANY_OR_EMPTY),
                    "The DN of the account that searches for users and groups. If empty, searches"
                            + " are anonymous.",
                    "nacos.plugin.auth.ldap.user-dn");
    public static final SettingKey<String> LDAP_BIND_PASSWORD =
            LDAP.free(
                    SettingKey.text("nacos.core.auth.ldap.password", "password", SECRET),
                    "The password of the account in nacos.core.auth.ldap.userDn.",
                    "nacos.plugin.auth.ldap.password");
    public static final SettingKey<String> LDAP_NAME_ATTRIBUTE =
            LDAP.guard(
                    SettingKey.text("nacos.core.auth.ldap.filter.prefix", "uid", ANY),
                    "The attribute that contains the login name of a user. For Active"
                            + " Directory, use sAMAccountName.",
                    "nacos.plugin.auth.ldap.filter-prefix");
    public static final SettingKey<Boolean> LDAP_CASE_SENSITIVE =
            LDAP.equal(
                    SettingKey.flag("nacos.core.auth.ldap.case.sensitive", true),
                    "If false, login names are converted to lower case, and new accounts"
                            + " get lower-case names.",
                    "nacos.plugin.auth.ldap.case-sensitive");
    public static final SettingKey<Duration> LDAP_TIMEOUT =
            LDAP.free(
                    SettingKey.duration("nacos.core.auth.ldap.timeout", "3000ms", "1ms..10m"),
                    "The timeout for connecting to an LDAP server, and for each of its responses.",
                    "nacos.plugin.auth.ldap.timeout");
    public static final SettingKey<String> LDAP_ROLES =
            LDAP.guard(
                    SettingKey.text("pharos.auth.ldap.roles", "", ANY_OR_EMPTY),
                    "Gives roles to the members of LDAP groups. Write pairs of the form"
                            + " ROLE:DN, where DN names the group. Separate the pairs with"
                            + " semicolons.");
    public static final SettingKey<Boolean> LDAP_START_TLS =
            LDAP.guard(
                    SettingKey.flag("pharos.auth.ldap.start-tls", false),
                    "Requires StartTLS for servers whose URL starts with ldap://.");
    public static final SettingKey<String> LDAP_TRUSTED =
            LDAP.free(
                    SettingKey.text("pharos.auth.ldap.trust-certificate", "", PATH),
                    "A PEM file with the certificates of the LDAP servers or of their CAs. If"
                            + " empty, the node trusts the same certificates as Java.");

    private static final SettingGroup OIDC = new SettingGroup("Single sign-on");

    public static final SettingKey<String> OIDC_ISSUER =
            OIDC.guard(
                    SettingKey.text("nacos.core.auth.plugin.oidc.issuer-uri", "", ANY_OR_EMPTY),
                    "The issuer of the OpenID Connect provider. Single sign-on also needs"
                            + " nacos.core.auth.system.type=oidc.",
                    "nacos.plugin.auth.oidc.issuer-uri");

    public static final SettingKey<String> OIDC_CLIENT_ID =
            OIDC.guard(
                    SettingKey.text("nacos.core.auth.plugin.oidc.client-id", "", ANY_OR_EMPTY),
                    "The client id of Pharos at the provider. The JWT of a program must have this"
                            + " audience.",
                    "nacos.plugin.auth.oidc.client-id");

    public static final SettingKey<String> OIDC_CLIENT_SECRET =
            OIDC.free(
                    SettingKey.text("nacos.core.auth.plugin.oidc.client-secret", "", SECRET),
                    "The client secret. Leave it empty for a public client.",
                    "nacos.plugin.auth.oidc.client-secret");

    public static final SettingKey<String> OIDC_SCOPE =
            OIDC.guard(
                    SettingKey.text(
                            "nacos.core.auth.plugin.oidc.scope", "openid profile email", ANY),
                    "The scopes that a login requests, separated by spaces.",
                    "nacos.plugin.auth.oidc.scope");

    public static final SettingKey<String> OIDC_USER_CLAIM =
            OIDC.guard(
                    SettingKey.text(
                            "nacos.core.auth.plugin.oidc.username-claim",
                            "preferred_username",
                            ANY),
                    "The claim from which a new account gets its name.",
                    "nacos.plugin.auth.oidc.username-claim");

    public static final SettingKey<String> OIDC_ROLES_CLAIM =
            OIDC.guard(
                    SettingKey.text("nacos.core.auth.plugin.oidc.roles-claim", "roles", ANY),
                    "The claim that contains the roles. Use dots for a nested claim.",
                    "nacos.plugin.auth.oidc.roles-claim");

    public static final SettingKey<String> OIDC_ADMIN_ROLE =
            OIDC.guard(
                    SettingKey.text(
                            "nacos.core.auth.plugin.oidc.admin-role", "nacos-admin", ANY_OR_EMPTY),
                    "The value of the roles claim that makes an administrator.",
                    "nacos.plugin.auth.oidc.admin-role");

    public static final SettingKey<String> OIDC_ROLES =
            OIDC.guard(
                    SettingKey.text("pharos.auth.oidc.roles", "", ANY_OR_EMPTY),
                    "Maps values of the roles claim to roles, as ROLE:VALUE pairs that are"
                            + " separated by semicolons. If empty, each value is a role name.");

    public static final SettingKey<String> OIDC_NAME =
            OIDC.free(
                    SettingKey.text("pharos.auth.oidc.name", "", ANY_OR_EMPTY),
                    "The provider's name on the login page. If empty, the page shows the host of"
                            + " the issuer.");

    public static final SettingKey<String> OIDC_TRUSTED =
            OIDC.free(
                    SettingKey.text("pharos.auth.oidc.trust-certificate", "", PATH),
                    "A PEM file with the CA of the provider's certificate. If empty, the node"
                            + " trusts the CAs of Java.");

    public static final SettingKey<Boolean> OIDC_STRICT_NONCE =
            OIDC.free(
                    SettingKey.flag("nacos.core.auth.plugin.oidc.strict-nonce-validation", true),
                    "Pharos always checks the nonce. The value false only causes a finding.",
                    "nacos.plugin.auth.oidc.strict-nonce-validation");

    public static final SettingKey<Boolean> OIDC_STRICT_AUDIENCE =
            OIDC.free(
                    SettingKey.flag("nacos.core.auth.plugin.oidc.strict-audience-validation", true),
                    "Pharos always checks the audience. The value false only causes a finding.",
                    "nacos.plugin.auth.oidc.strict-audience-validation");

    public static final SettingKey<String> OIDC_RIGHTS_SERVICE =
            OIDC.free(
                    SettingKey.text(
                            "nacos.core.auth.plugin.oidc.authorization-endpoint", "", ANY_OR_EMPTY),
                    "The service that Nacos asks for rights. Pharos does not ask it, so a value"
                            + " only causes a finding.",
                    "nacos.plugin.auth.oidc.authorization-endpoint");

    private static final SettingGroup TLS = new SettingGroup("TLS");
    public static final SettingKey<Boolean> GRPC_TLS =
            TLS.guard(
                    SettingKey.flag("nacos.remote.server.rpc.tls.enableTls", false),
                    "Enables TLS on the gRPC port.");
    public static final SettingKey<Boolean> TLS_PLAIN =
            TLS.guard(
                    SettingKey.flag("nacos.remote.server.rpc.tls.compatibility", true),
                    "Lets clients connect without TLS to the gRPC port and the HTTP ports, even"
                            + " when TLS is enabled. Set this to false when all clients use TLS. If"
                            + " server.ssl.client-auth is 'need', the default does not apply to"
                            + " HTTP: to allow plain HTTP, you must write true in your settings.");
    public static final SettingKey<String> GRPC_CERTIFICATE =
            TLS.free(
                    SettingKey.text("nacos.remote.server.rpc.tls.certChainFile", "", PATH),
                    "The certificate for the gRPC port, as a PEM certificate chain or as a PKCS12"
                            + " or JKS key store. If empty, server.ssl.certificate is used.");
    public static final SettingKey<String> GRPC_KEY =
            TLS.free(
                    SettingKey.text("nacos.remote.server.rpc.tls.certPrivateKey", "", PATH),
                    "The PEM file with the private key (PKCS#8). If empty, the key is read from the"
                            + " certificate file.");
    public static final SettingKey<String> GRPC_KEY_PASSWORD =
            TLS.free(
                    SettingKey.text(
                            "nacos.remote.server.rpc.tls.certPrivateKeyPassword", "", SECRET),
                    "The password of the private key or of the key store.");
    public static final SettingKey<Boolean> GRPC_CLIENT_CERTIFICATE =
            TLS.guard(
                    SettingKey.flag("nacos.remote.server.rpc.tls.mutualAuthEnable", false),
                    "Requires a certificate from gRPC clients.");
    public static final SettingKey<String> GRPC_TRUST =
            TLS.free(
                    SettingKey.text(
                            "nacos.remote.server.rpc.tls.trustCollectionCertFile", "", PATH),
                    "A PEM file with the CA certificates for verifying the certificates of gRPC"
                            + " clients. If empty, the node trusts the certificates in its own"
                            + " certificate file.");
    public static final SettingKey<String> TLS_PROTOCOLS =
            TLS.equal(
                    SettingKey.text("nacos.remote.server.rpc.tls.protocols", "", ANY),
                    "The allowed TLS versions for all ports, separated by commas, such as"
                            + " TLSv1.3. If empty, the defaults of the JDK apply.",
                    "server.ssl.enabled-protocols");
    public static final SettingKey<String> TLS_CIPHERS =
            TLS.equal(
                    SettingKey.text("nacos.remote.server.rpc.tls.ciphers", "", ANY),
                    "The allowed cipher suites for all ports, separated by commas. If"
                            + " empty, the defaults of the JDK apply.",
                    "server.ssl.ciphers");
    public static final SettingKey<String> HTTP_TLS =
            TLS.guard(
                    SettingKey.text("server.ssl.enabled", "", SWITCH),
                    "Enables TLS on the HTTP ports. If empty, TLS is enabled when"
                            + " server.ssl.certificate is set.");
    public static final SettingKey<String> HTTP_CERTIFICATE =
            TLS.free(
                    SettingKey.text("server.ssl.certificate", "", PATH),
                    "The certificate, as a PEM certificate chain or as a PKCS12 or JKS key store."
                            + " If empty, the certificate of the gRPC port is used.",
                    "server.ssl.key-store");
    public static final SettingKey<String> HTTP_KEY =
            TLS.free(
                    SettingKey.text("server.ssl.certificate-private-key", "", PATH),
                    "The PEM file with the private key (PKCS#8). If empty, the key is read from the"
                            + " certificate file.");
    public static final SettingKey<String> HTTP_STORE_PASSWORD =
            TLS.free(
                    SettingKey.text("server.ssl.key-store-password", "", SECRET),
                    "The password of the key store.");
    public static final SettingKey<String> HTTP_KEY_PASSWORD =
            TLS.free(
                    SettingKey.text("server.ssl.key-password", "", SECRET),
                    "The password of the private key. If empty, the password of the key store is"
                            + " used.");
    public static final SettingKey<String> HTTP_KEY_ALIAS =
            TLS.free(
                    SettingKey.text("server.ssl.key-alias", "", ANY),
                    "The alias of the entry to use in the key store. If empty, the first entry with"
                            + " a private key is used.");
    public static final SettingKey<String> HTTP_CLIENT_CERTIFICATE =
            TLS.guard(
                    SettingKey.text("server.ssl.client-auth", "none", CLIENT_CERTIFICATE),
                    "Controls whether HTTP clients must send a certificate. With 'need', a"
                            + " certificate is required. With 'want', a certificate is"
                            + " optional, but is verified if the client sends it.");
    public static final SettingKey<String> HTTP_TRUST =
            TLS.free(
                    SettingKey.text("server.ssl.trust-certificate", "", PATH),
                    "The CA certificates for verifying the certificates of HTTP clients, as a PEM"
                            + " file or a key store. If empty, the node trusts the certificates in"
                            + " its own certificate file.",
                    "server.ssl.trust-store");
    public static final SettingKey<String> HTTP_TRUST_PASSWORD =
            TLS.free(
                    SettingKey.text("server.ssl.trust-store-password", "", SECRET),
                    "The password of the key store in server.ssl.trust-certificate.");
    public static final SettingKey<Boolean> PEER_TLS =
            TLS.guard(
                    SettingKey.flag("nacos.remote.peer.rpc.tls.enableTls", false),
                    "Enables TLS on the peer port, which encrypts the traffic between" + " nodes.");
    public static final SettingKey<Boolean> PEER_PLAIN =
            TLS.guard(
                    SettingKey.flag("nacos.remote.peer.rpc.tls.compatibility", true),
                    "Allows unencrypted connections to and from nodes that do not use TLS. Set this"
                            + " to false when all nodes use TLS.");
    public static final SettingKey<String> PEER_CERTIFICATE =
            TLS.free(
                    SettingKey.text("nacos.remote.peer.rpc.tls.certChainFile", "", PATH),
                    "The certificate, as a PEM certificate chain or as a PKCS12 or JKS key store."
                            + " If empty, the certificate of the gRPC port is used.");
    public static final SettingKey<String> PEER_KEY =
            TLS.free(
                    SettingKey.text("nacos.remote.peer.rpc.tls.certPrivateKey", "", PATH),
                    "The PEM file with the private key (PKCS#8). If empty, the key is read from the"
                            + " certificate file.");
    public static final SettingKey<String> PEER_KEY_PASSWORD =
            TLS.free(
                    SettingKey.text("nacos.remote.peer.rpc.tls.certPrivateKeyPassword", "", SECRET),
                    "The password of the private key or of the key store.");
    public static final SettingKey<Boolean> PEER_CLIENT_CERTIFICATE =
            TLS.guard(
                    SettingKey.flag("nacos.remote.peer.rpc.tls.mutualAuthEnable", false),
                    "Requires a certificate from every node that connects to the peer" + " port.");
    public static final SettingKey<String> PEER_TRUST =
            TLS.free(
                    SettingKey.text("nacos.remote.peer.rpc.tls.trustCollectionCertFile", "", PATH),
                    "A PEM file with the CA certificates for verifying other nodes. If empty, the"
                            + " node trusts the certificates in"
                            + " nacos.remote.peer.rpc.tls.certChainFile. If that setting is empty"
                            + " too, the node trusts the same CAs as on the gRPC port.");

    private static final SettingGroup SERVICES = new SettingGroup("Services and instances");
    public static final SettingKey<Boolean> EXPIRE_INSTANCE =
            SERVICES.equal(
                    SettingKey.flag(
                            "nacos.naming.expireInstance", StateSettings.STANDARD.removesExpired()),
                    "Removes ephemeral instances whose heartbeats have stopped. If false,"
                            + " such instances are only marked as unhealthy.");
    public static final SettingKey<Boolean> EMPTY_SERVICE_CLEAN =
            SERVICES.equal(
                    SettingKey.flag("nacos.naming.empty-service.auto-clean", true),
                    "Removes services that have no instances. Services that were created"
                            + " explicitly are kept.");
    public static final SettingKey<Duration> EMPTY_SERVICE_EXPIRY =
            SERVICES.equal(
                    SettingKey.duration(
                            "nacos.naming.clean.empty-service.expired-time",
                            StateSettings.STANDARD.emptyServiceExpiry(),
                            Unit.ms,
                            "1s..36500d"),
                    "How long a service may have no instances before it is removed.");
    public static final SettingKey<String> ALLOWED_NETWORKS =
            SERVICES.guard(
                    SettingKey.text(
                            "pharos.registry.allowed-networks", AllowedNetworks.STANDARD, NETWORKS),
                    "The networks that the node may contact for health checks, UDP pushes"
                            + " and links. Put ! before a network to exclude it. If an"
                            + " address matches several entries, the most specific entry"
                            + " applies. Instances outside the allowed networks are not"
                            + " checked and keep their health status. Clients outside these"
                            + " networks get no UDP pushes and must poll for changes.");
    public static final SettingKey<Integer> METADATA_MAX =
            SERVICES.equal(
                    SettingKey.integer(
                            "nacos.naming.service.metadata.length", 2 << 20, "64..4194304"),
                    "The maximum number of characters in the metadata of one instance,"
                            + " counting both keys and values.");
    public static final SettingKey<Integer> NAMING_QUEUE_MAX =
            SERVICES.free(
                    SettingKey.integer(
                            "pharos.registry.waiting-max",
                            StateSettings.STANDARD.queueCapacity(),
                            "1024..16777216"),
                    "The maximum number of queued changes to ephemeral instances. Further changes"
                            + " are refused as busy.");
    public static final SettingKey<Long> NAMING_MEMORY =
            SERVICES.free(
                    SettingKey.memory("pharos.registry.memory-max", 5),
                    "The memory limit for all services and instances. Writes that would exceed it"
                            + " are refused. 0 means %s of the heap.");
    public static final SettingKey<Integer> CLIENT_SHARE =
            SERVICES.free(
                    SettingKey.integer("pharos.registry.client-share", 10, "1..100"),
                    "The percentage of pharos.registry.memory-max that a single client may use."
                            + " While at most 75 % of pharos.registry.memory-max is in use, clients"
                            + " may exceed this share. Each gRPC connection counts as one client."
                            + " For instances registered over HTTP, each host counts as one client."
                            + " A client can always register its existing instances again. 100"
                            + " means no limit.");
    public static final SettingKey<Duration> HEARTBEAT_CHECK_INTERVAL =
            SERVICES.free(
                    SettingKey.duration(
                            "pharos.registry.expiry-check-interval",
                            StateSettings.STANDARD.sweepInterval(),
                            Unit.s,
                            "100ms..30s"),
                    "How often the node checks for instances whose heartbeats have stopped.",
                    "pharos.registry.sweep");
    public static final SettingKey<Duration> RESTART_GRACE =
            SERVICES.free(
                    SettingKey.duration(
                            "pharos.registry.restart-grace",
                            StateSettings.STANDARD.grace(),
                            Unit.s,
                            "1s..1h"),
                    "How long instances stay visible after a restart of the node, so that their"
                            + " clients have time to reconnect. Unless unconfirmed-max is 0, a"
                            + " Python or Rust client gets at least its time to return."
                            + " The node also waits while clients are still"
                            + " reconnecting.");
    public static final SettingKey<Duration> AWAY_GRACE =
            SERVICES.equal(
                    SettingKey.duration(
                            "pharos.registry.failover-grace",
                            ReplicationSettings.STANDARD.grace(),
                            Unit.s,
                            "1s..1h"),
                    "When a node fails, the instances of its gRPC clients stay visible for this"
                            + " long, so that the clients can fail over to another node. The time"
                            + " is counted from the last message that the failed node sent. That"
                            + " message can be up to 2 s older than the failure. Unless"
                            + " unconfirmed-max is 0, a Python or Rust client gets at"
                            + " least its time to return. The"
                            + " cluster also waits while clients are still reconnecting.",
                    "pharos.registry.away-grace");
    public static final SettingKey<Duration> UNCONFIRMED_MAX =
            SERVICES.equal(
                    SettingKey.duration(
                            "pharos.registry.unconfirmed-max",
                            StateSettings.STANDARD.unconfirmedMax(),
                            Unit.m,
                            "0s..1d"),
                    "The longest time that an instance stays listed beyond its usual timeout, if a"
                            + " fault of a node, a proxy or the network may have cut off its"
                            + " client. 0 turns this protection off.");
    public static final SettingKey<Duration> INITIAL_STATE_TIMEOUT =
            SERVICES.free(
                    SettingKey.duration(
                            "pharos.registry.initial-sync-timeout",
                            ReplicationSettings.STANDARD.initialStateTimeout(),
                            Unit.s,
                            "0s..1m"),
                    "How long a starting node waits to receive the ephemeral instances from the"
                            + " other nodes. After this timeout, it starts to serve clients"
                            + " anyway.",
                    "pharos.registry.fill-max");
    public static final SettingKey<Duration> METADATA_EXPIRY =
            SERVICES.equal(
                    SettingKey.duration(
                            "nacos.naming.clean.expired-metadata.expired-time",
                            Duration.ofMillis(
                                    InstanceOverride.Retention.STANDARD.shortLivedMillis()),
                            Unit.ms,
                            "0s..36500d"),
                    "How long the node remembers that an instance was disabled through Nacos' API."
                            + " The time starts when the instance is deregistered. If you set"
                            + " pharos.registry.override-retention, that setting applies instead.");
    public static final SettingKey<Duration> OVERRIDE_RETENTION =
            SERVICES.equal(
                    SettingKey.duration(
                            "pharos.registry.override-retention",
                            Duration.ofMillis(InstanceOverride.Retention.STANDARD.idleMillis()),
                            Unit.d,
                            "1h..36500d"),
                    "How long the node remembers that an operator has disabled an instance with"
                            + " the console or the command line. If you set this value, it also"
                            + " applies to instances that were disabled through Nacos' API. The"
                            + " time starts when the instance is deregistered. If the instance"
                            + " registers again within this time, it is still disabled. This"
                            + " setting does not apply to a weight or metadata that an operator has"
                            + " set: the node remembers these for at most"
                            + " 15 minutes.",
                    "pharos.registry.amendment-retention");
    public static final SettingKey<Integer> UNUSED_OVERRIDES_MAX =
            SERVICES.equal(
                    SettingKey.integer(
                            "pharos.registry.unused-overrides-max",
                            InstanceOverride.Retention.STANDARD.idleMax(),
                            "0..20000"),
                    "The maximum number of deregistered instances per service for which the node"
                            + " remembers an operator's changes (weight, enabled state and"
                            + " metadata). Above this limit, the node first forgets the instance"
                            + " that was deregistered longest ago.",
                    "pharos.registry.amendments-idle-max");

    private static final SettingGroup DNS = new SettingGroup("DNS");
    public static final SettingKey<Boolean> DNS_ENABLED =
            DNS.guard(
                    SettingKey.flag("nacos.naming.dns.enabled", false),
                    "Answers DNS queries for services. DNS has no logins, so only"
                            + " the trusted networks get answers.");
    public static final SettingKey<Integer> DNS_PORT =
            DNS.free(
                    SettingKey.integer("nacos.naming.dns.port", 5353, "1..65535"),
                    "The port for DNS queries, over both UDP and TCP.");
    public static final SettingKey<String> DNS_ADDRESS =
            DNS.free(
                    SettingKey.text("nacos.naming.dns.bind-address", "", OWN_ADDRESS),
                    "The address on which the node listens for DNS queries. If empty,"
                            + " server.address is used.");
    public static final SettingKey<String> DNS_SUFFIX =
            DNS.equal(
                    SettingKey.text("nacos.naming.dns.domain-suffix", "nacos", DOMAIN),
                    "The domain suffix of all service names. Queries for other domains are"
                            + " refused.");
    public static final SettingKey<String> DNS_NAMESPACES =
            DNS.guard(
                    SettingKey.text("nacos.naming.dns.namespace", "public", NAMESPACES),
                    "The namespaces whose services can be resolved through DNS. If a DNS name does"
                            + " not include a namespace, the first namespace in this list is"
                            + " used.");
    public static final SettingKey<String> DNS_DEFAULT_GROUP =
            DNS.equal(
                    SettingKey.text("nacos.naming.dns.default-group", "DEFAULT_GROUP", ANY),
                    "The service group that is used if a DNS name does not include a group.");
    public static final SettingKey<Duration> DNS_TTL =
            DNS.equal(
                    SettingKey.duration("nacos.naming.dns.ttl", "60s", "0s..1d"),
                    "How long clients may cache a DNS answer. During this time, a client"
                            + " may still call an instance that is gone.");

    private static final SettingGroup PUSH = new SettingGroup("Push");
    public static final SettingKey<Duration> PUSH_WINDOW_MIN =
            PUSH.free(
                    SettingKey.duration(
                            "pharos.push.window-min",
                            PushSettings.STANDARD.windowMin(),
                            Unit.ms,
                            "1ms..10s"),
                    "How long the node waits before it pushes a change of a service. Further"
                            + " changes within this window are sent in the same push.");
    public static final SettingKey<Duration> PUSH_WINDOW_MAX =
            PUSH.free(
                    SettingKey.duration(
                            "pharos.push.window-max",
                            PushSettings.STANDARD.windowMax(),
                            Unit.ms,
                            "1ms..60s"),
                    "The longest wait before a change is pushed. The first change of a"
                            + " quiet service goes out at once. After a push, the wait grows with"
                            + " the number of instances and subscribers, up to this value. A burst"
                            + " of changes also doubles the wait, up to 500 ms.");
    public static final SettingKey<Duration> PUSH_RETRY_MIN =
            PUSH.free(
                    SettingKey.duration(
                            "pharos.push.retry-min",
                            PushSettings.STANDARD.retryMin(),
                            Unit.s,
                            "10ms..60s"),
                    "How long the node waits before it retries an unacknowledged push. The wait"
                            + " doubles with each retry. A retry always sends the current data.");
    public static final SettingKey<Duration> PUSH_RETRY_MAX =
            PUSH.free(
                    SettingKey.duration(
                            "pharos.push.retry-max",
                            PushSettings.STANDARD.retryMax(),
                            Unit.s,
                            "100ms..1h"),
                    "The longest wait between two retries of an unacknowledged push.");
    public static final SettingKey<Integer> PUSH_QUEUE_MAX =
            PUSH.free(
                    SettingKey.integer(
                            "pharos.push.waiting-max",
                            PushSettings.STANDARD.queueCapacity(),
                            "1024..16777216"),
                    "The maximum length of the push queue. This queue holds the changes and new"
                            + " subscriptions that the node has not processed yet.");
    public static final SettingKey<Long> PUSH_MEMORY =
            PUSH.free(
                    SettingKey.memory(
                            PushSettings.STANDARD.memory().key(), PushSettings.HEAP_DIVISOR),
                    "The memory limit for the subscriptions, listeners and long polls of all"
                            + " clients. When the limit is reached, new subscriptions, listeners"
                            + " and long polls are refused. 0 means %s of the heap. The node lowers"
                            + " this automatic limit if the other memory-max settings leave too"
                            + " little of the heap.");

    public static final SettingKey<Integer> SERVICE_PATTERNS_MAX =
            PUSH.equal(
                    SettingKey.integer(
                            "nacos.naming.fuzzy.watch.max.pattern.count",
                            PatternSubscriptionService.Limits.STANDARD.patterns(),
                            "1..100000"),
                    "The maximum number of fuzzy watch patterns for services on one node,"
                            + " counted over all its clients.");
    public static final SettingKey<Integer> SERVICE_MATCHES_MAX =
            PUSH.equal(
                    SettingKey.integer(
                            "nacos.naming.fuzzy.watch.max.pattern.match.service.count",
                            PatternSubscriptionService.Limits.STANDARD.names(),
                            "1..100000"),
                    "The maximum number of matching services that a client receives for one"
                            + " fuzzy watch pattern.");
    public static final SettingKey<Integer> CONFIG_PATTERNS_MAX =
            PUSH.equal(
                    SettingKey.integer(
                            "nacos.config.fuzzy.watch.max.pattern.count",
                            PatternSubscriptionService.Limits.STANDARD.patterns(),
                            "1..100000"),
                    "The maximum number of fuzzy watch patterns for configurations on one"
                            + " node, counted over all its clients.");
    public static final SettingKey<Integer> CONFIG_MATCHES_MAX =
            PUSH.equal(
                    SettingKey.integer(
                            "nacos.config.fuzzy.watch.max.pattern.match.config.count",
                            PatternSubscriptionService.Limits.STANDARD.names(),
                            "1..100000"),
                    "The maximum number of matching configurations that a client receives"
                            + " for one fuzzy watch pattern.");

    private static final SettingGroup CONFIGURATIONS = new SettingGroup("Configurations");
    public static final SettingKey<Long> CONTENT_MAX =
            CONFIGURATIONS.equal(
                    SettingKey.size("maxContent", "10MB", "1KB..256MB"),
                    "The maximum size of the content of one configuration. The content must also"
                            + " fit into a gRPC message, whose limit is"
                            + " nacos.remote.server.grpc.sdk.max-inbound-message-size, but"
                            + " at least 10MB.");
    public static final SettingKey<Duration> HISTORY_RETENTION =
            CONFIGURATIONS.equal(
                    SettingKey.duration(
                            "nacos.config.retention.days",
                            RetentionJob.Retention.STANDARD.history(),
                            Unit.d,
                            "1d..36500d"),
                    "How long the history of configurations is kept.");
    public static final SettingKey<Duration> HOLD_TIME =
            CONFIGURATIONS.equal(
                    SettingKey.duration(
                            "pharos.config.hold-time",
                            StoreKnowledge.STANDARD_HOLD_TIME,
                            Unit.h,
                            "0s..30d"),
                    "How long a new or restored store holds a configuration of which a"
                            + " running application may have the last copy. The time is counted"
                            + " from the first start of the store. 0 turns holds off.");
    public static final SettingKey<Integer> HISTORY_VERSIONS =
            CONFIGURATIONS.equal(
                    SettingKey.integer(
                            "pharos.config.history-versions",
                            RetentionJob.Retention.STANDARD.versions(),
                            "1..256"),
                    "The maximum number of history entries for one configuration. Every ten"
                            + " minutes, the oldest entries above this limit are removed. A"
                            + " database keeps them in its table.");
    public static final SettingKey<Long> CONFIG_MEMORY =
            CONFIGURATIONS.free(
                    SettingKey.memory("pharos.config.memory-max", 4),
                    "The memory limit for all configurations and namespaces. Writes that would"
                            + " exceed it are refused. 0 means %s of the heap.");
    public static final SettingKey<Long> HISTORY_MEMORY =
            CONFIGURATIONS.free(
                    SettingKey.memory("pharos.config.history-memory-max", 10),
                    "The memory limit for the list of history entries of all configurations. The"
                            + " contents of former versions are stored on disk and do not count."
                            + " Above this limit, the oldest entries are removed. 0 means %s of the"
                            + " heap.");
    public static final SettingKey<Long> HISTORY_SIZE =
            CONFIGURATIONS.equal(
                    SettingKey.size("pharos.config.history-size-max", "4GB", "1MB..16384GB"),
                    "The disk space limit for the contents of former versions of configurations."
                            + " Above this limit, the oldest history entries are removed. The"
                            + " history files may temporarily use twice this space.");

    public static final SettingKey<String> ENCRYPTION_KEY_FILE =
            CONFIGURATIONS.free(
                    SettingKey.text("pharos.encryption.key-file", "", PATH),
                    "The file with the encryption keys for configurations named cipher-*. The file"
                            + " must have the same content on all nodes. You can add keys to it"
                            + " without a restart. To turn encryption on, run 'pharos encryption"
                            + " start'.");

    private static final SettingGroup LOCKS = new SettingGroup("Locks");
    public static final SettingKey<Duration> LOCK_LEASE =
            LOCKS.equal(
                    SettingKey.duration(
                            "nacos.lock.default_expire_time",
                            LockService.Leases.STANDARD.standard(),
                            Unit.ms,
                            "1s..1d"),
                    "The default lease time of a lock, used if the client does not specify a time."
                            + " It must be well above 10 s, because Nacos 3.3 clients renew their"
                            + " leases every 10 s.");
    public static final SettingKey<Duration> LOCK_LEASE_MAX =
            LOCKS.equal(
                    SettingKey.duration(
                            "nacos.lock.max_expire_time",
                            LockService.Leases.STANDARD.max(),
                            Unit.ms,
                            "1s..1d"),
                    "The maximum lease time of a lock.");

    private static final SettingGroup WEBHOOKS = new SettingGroup("Webhooks");
    public static final SettingKey<String> WEBHOOK_NETWORKS =
            WEBHOOKS.guard(
                    SettingKey.text(
                            "pharos.webhooks.allowed-networks",
                            AllowedNetworks.FOR_WEBHOOKS,
                            NETWORKS),
                    "The networks to which the node may send webhooks, in the same format"
                            + " as pharos.registry.allowed-networks. The default excludes"
                            + " loopback, link-local and multicast addresses, and the"
                            + " metadata services of cloud providers.");
    public static final SettingKey<String> WEBHOOK_CONSOLE_URL =
            WEBHOOKS.equal(
                    SettingKey.text("pharos.webhooks.console-url", "", CONSOLE_URL),
                    "The address at which users open the console. Messages about change"
                            + " requests link to it. If empty, the links use the announced"
                            + " address of the node that sends the message. With 'none',"
                            + " messages have no links.");
    public static final SettingKey<Duration> WEBHOOK_SERVICE_DELAY =
            WEBHOOKS.equal(
                    SettingKey.duration("pharos.webhooks.service-delay", "10s", "1s..1h"),
                    "The webhooks are notified when a service has had no usable instance"
                            + " for this long. An instance is usable if it is healthy and"
                            + " enabled.");

    private static final SettingGroup DURABLE_CHANGES = new SettingGroup("Durable changes");
    public static final SettingKey<Integer> LOG_QUEUE_MAX =
            DURABLE_CHANGES.free(
                    SettingKey.integer(
                            "pharos.log.waiting-max",
                            RaftSettings.QueueLimits.STANDARD.commands(),
                            "16..1048576"),
                    "The maximum number of changes that wait to be written to the Raft log. Further"
                            + " changes are refused as busy.");
    public static final SettingKey<Long> LOG_QUEUE_SIZE_MAX =
            DURABLE_CHANGES.free(
                    SettingKey.size(
                            "pharos.log.waiting-size-max",
                            RaftSettings.QueueLimits.STANDARD.bytes(),
                            "1MB..4GB"),
                    "The maximum total size of the changes that wait to be written to the Raft log."
                            + " One change that is larger than this limit is still accepted if no"
                            + " other change is waiting.");
    public static final SettingKey<Duration> LOG_TIMEOUT =
            DURABLE_CHANGES.free(
                    SettingKey.duration(
                            "pharos.log.write-timeout",
                            RaftSettings.STANDARD_TIMEOUT,
                            Unit.s,
                            "100ms..5m"),
                    "The longest time that a write waits while the Raft log or the database is"
                            + " busy. A change that is still queued after this time is refused. For"
                            + " any other change, the client is told that the outcome is unknown."
                            + " While there is no leader or no database, a write fails sooner.",
                    "pharos.log.patience");
    public static final SettingKey<Long> SNAPSHOT_SIZE =
            DURABLE_CHANGES.free(
                    SettingKey.size(
                            "pharos.snapshot.size",
                            RaftSettings.SnapshotPolicy.STANDARD.bytes(),
                            "64KB..16GB"),
                    "How much the Raft log may grow before the node takes a snapshot and truncates"
                            + " the log. If a quarter of the last snapshot is larger than this"
                            + " value, that quarter is the limit instead. Each write counts as at"
                            + " least 1 KB.");
    public static final SettingKey<Integer> SNAPSHOT_ENTRIES =
            DURABLE_CHANGES.free(
                    SettingKey.integer(
                            "pharos.snapshot.entries",
                            Math.toIntExact(RaftSettings.SnapshotPolicy.STANDARD.entries()),
                            "100..100000000"),
                    "The number of Raft log entries after which the node takes a snapshot.");
    public static final SettingKey<Duration> SNAPSHOT_INTERVAL =
            DURABLE_CHANGES.free(
                    SettingKey.duration(
                            "pharos.snapshot.interval",
                            RaftSettings.SnapshotPolicy.STANDARD.every(),
                            Unit.h,
                            "1s..30d"),
                    "The time after which the node takes a new snapshot, if anything has changed.",
                    "pharos.snapshot.every");
    public static final SettingKey<Duration> ELECTION_TIMEOUT =
            DURABLE_CHANGES.free(
                    SettingKey.duration(
                            "pharos.raft.election-timeout",
                            RaftMemberSettings.STANDARD_ELECTION_TIMEOUT,
                            Unit.ms,
                            "100ms..60s"),
                    "How long a node waits for a message from the leader before it starts"
                            + " an election. The node does not count its own pauses. If the"
                            + " connection to the leader breaks, the election starts at once.");
    public static final SettingKey<Duration> ELECTION_DELAY_MAX =
            DURABLE_CHANGES.free(
                    SettingKey.duration(
                            "pharos.raft.election-delay-max",
                            RaftMemberSettings.STANDARD_ELECTION_DELAY_MAX,
                            Unit.ms,
                            "50ms..10s"),
                    "The maximum random delay that is added to pharos.raft.election-timeout. The"
                            + " delay keeps the nodes from starting elections at the same time.");

    private static final SettingGroup HTTP = new SettingGroup("HTTP");
    public static final SettingKey<Long> HTTP_HEAD_MAX =
            HTTP.equal(
                    SettingKey.size(
                            "pharos.http.head-max",
                            HttpLimits.STANDARD.sizes().headMaxBytes(),
                            "8KB..4MB"),
                    "The maximum size of the HTTP request line. The total size of the request"
                            + " headers has the same limit.");
    public static final SettingKey<Long> HTTP_BODY_MAX =
            HTTP.equal(
                    SettingKey.size(
                            "pharos.http.body-max",
                            HttpLimits.STANDARD.sizes().bodyMaxBytes(),
                            "64KB..1GB"),
                    "The maximum size of a request body. Note that percent-encoding can"
                            + " triple the size of a configuration's content.");
    public static final SettingKey<Long> HTTP_INBOUND_MAX =
            HTTP.free(
                    SettingKey.memory("pharos.http.inbound-max", HttpLimits.INBOUND_HEAP_DIVISOR),
                    "The maximum memory for the bodies and the decoded parameters of all HTTP"
                            + " requests, from their first byte until they are answered. 0 means %s"
                            + " of the heap, but at least pharos.http.body-max.",
                    "pharos.http.arriving-max");
    public static final SettingKey<Long> HTTP_UNREAD_MAX =
            HTTP.free(
                    SettingKey.memory("pharos.http.unread-max", HttpLimits.UNREAD_HEAP_DIVISOR),
                    "The maximum total size of the HTTP responses that clients have not read yet. A"
                            + " response does not count if it only sends data that the node already"
                            + " keeps in memory, such as a cached configuration. 0 means %s of the"
                            + " heap.");
    public static final SettingKey<Duration> HTTP_IDLE_TIMEOUT =
            HTTP.free(
                    SettingKey.duration(
                            "pharos.http.idle-timeout",
                            HttpLimits.STANDARD.timeouts().idle(),
                            Unit.s,
                            "1s..24h"),
                    "How long a connection may be idle before it is closed.");
    public static final SettingKey<Duration> HTTP_REQUEST_TIMEOUT =
            HTTP.free(
                    SettingKey.duration(
                            "pharos.http.request-timeout",
                            HttpLimits.STANDARD.timeouts().request(),
                            Unit.s,
                            "1s..1h"),
                    "How long a client may take to send a complete request.");
    public static final SettingKey<Duration> HTTP_WRITE_TIMEOUT =
            HTTP.free(
                    SettingKey.duration(
                            "pharos.http.write-timeout",
                            HttpLimits.STANDARD.timeouts().write(),
                            Unit.s,
                            "1s..1h"),
                    "How long a client may pause while it reads an HTTP response. After a longer"
                            + " pause, its connection is closed.");
    public static final SettingKey<Duration> HTTP_LINGER =
            HTTP.free(
                    SettingKey.duration(
                            "pharos.http.linger",
                            HttpLimits.STANDARD.timeouts().linger(),
                            Unit.s,
                            "0s..60s"),
                    "How long a connection stays open after an error response. This gives a client"
                            + " time to finish sending its request and to read the error.");
    public static final SettingKey<Integer> HTTP_CONNECTIONS_MAX =
            HTTP.free(
                    SettingKey.integer(
                            "pharos.http.connections-max",
                            HttpLimits.STANDARD.counts().connectionsMax(),
                            "1..1000000"),
                    "The maximum number of open HTTP connections. Further connections get an error"
                            + " response and are closed.");
    public static final SettingKey<Integer> HTTP_LONG_POLLS_MAX =
            HTTP.free(
                    SettingKey.integer(
                            "pharos.http.long-polls-max",
                            HttpLimits.STANDARD.counts().longPollsMax(),
                            "1..1000000"),
                    "The maximum number of waiting long polls. Further long polls are refused as"
                            + " busy.",
                    "pharos.http.parked-max");
    public static final SettingKey<Integer> HTTP_BLOCKING_MAX =
            HTTP.free(
                    SettingKey.integer(
                            "pharos.http.blocking-max",
                            HttpLimits.STANDARD.counts().blockingMax(),
                            "1..10000"),
                    "The maximum number of slow requests that the node handles at once. A slow"
                            + " request is one that may block a thread, for example to read the"
                            + " configuration history. Further slow requests are refused as busy.");
    public static final SettingKey<String> HTTP_ORIGINS =
            HTTP.guard(
                    SettingKey.text("pharos.http.origins", "", ANY_OR_EMPTY),
                    "The origins of other web pages that may call this node without"
                            + " a login, and may read its responses (CORS). Separate origins"
                            + " such as https://portal.example by commas. The value * allows"
                            + " every web page.");
    public static final SettingKey<Boolean> HTTP_ACCESS_LOG =
            HTTP.free(
                    SettingKey.flag("pharos.http.access-log", false),
                    "Writes a line for each HTTP request to logs/access.log.",
                    "server.tomcat.accesslog.enabled",
                    "tomcat.accesslog.enabled");
    public static final SettingKey<String> ACTUATOR =
            HTTP.guard(
                    SettingKey.text(
                            "management.endpoints.web.exposure.include", "health,prometheus", ANY),
                    "The endpoints to serve below /actuator, separated by commas. Include"
                            + " 'prometheus' to serve the metrics of this node, or use *"
                            + " for all endpoints. The endpoint 'health' is always served.");
    public static final SettingKey<Boolean> PROMETHEUS_DISCOVERY =
            HTTP.guard(
                    SettingKey.flag("nacos.prometheus.metrics.enabled", false),
                    "Lists the instances at /prometheus, for Prometheus' HTTP service"
                            + " discovery. If clients must log in, Prometheus can log in"
                            + " with HTTP Basic authentication.");

    public static final SettingKey<Boolean> AI =
            HTTP.equal(
                    SettingKey.flag("nacos.extension.ai.enabled", true),
                    "Serves MCP servers, agents, skills and prompts. If false, their HTTP"
                            + " paths, gRPC"
                            + " requests and console pages are off. The stored data stays.");

    public static final SettingKey<Boolean> SKILL_INDEX =
            HTTP.guard(
                    SettingKey.flag("nacos.ai.skill.registry.enabled", false),
                    "Serves the skills with the scope PUBLIC at /registry/NAMESPACE, for npx skills"
                            + " add. Anybody can then download these skills without a login.");

    private static final SettingGroup GRPC = new SettingGroup("gRPC");
    public static final SettingKey<Long> GRPC_MESSAGE_MAX =
            GRPC.equal(
                    SettingKey.size(
                            "nacos.remote.server.grpc.sdk.max-inbound-message-size",
                            GrpcLimits.STANDARD.inbound().messageMaxBytes(),
                            "64KB..1GB"),
                    "The maximum size of a message from a gRPC client. A value above 10MB"
                            + " also lets the node send larger messages to clients. In that"
                            + " case, raise"
                            + " nacos.remote.client.grpc.maxinbound.message.size in the"
                            + " clients to the same value.",
                    "nacos.remote.server.grpc.maxinbound.message.size");
    public static final SettingKey<Integer> GRPC_CALLS_MAX =
            GRPC.free(
                    SettingKey.integer(
                            "pharos.grpc.calls-max",
                            GrpcLimits.STANDARD.inbound().callsMax(),
                            "10..1000000"),
                    "The maximum number of concurrent calls from one gRPC client.");
    public static final SettingKey<Integer> GRPC_RESETS_MAX =
            GRPC.free(
                    SettingKey.integer(
                            "pharos.grpc.resets-max",
                            GrpcLimits.STANDARD.inbound().resetsMax(),
                            "10..1000000"),
                    "The maximum number of calls that one gRPC client may cancel within ten"
                            + " seconds.");
    public static final SettingKey<Long> GRPC_SETUP_MAX =
            GRPC.free(
                    SettingKey.size(
                            "pharos.grpc.setup-max",
                            GrpcLimits.STANDARD.inbound().setupMaxBytes(),
                            "4KB..1MB"),
                    "The maximum size of the ConnectionSetupRequest, with which a gRPC client sets"
                            + " up its connection. The client's labels count toward this size."
                            + " Until the connection is set up, the limit applies to all messages"
                            + " from the client.");
    public static final SettingKey<Long> GRPC_INBOUND_MAX =
            GRPC.free(
                    SettingKey.memory("pharos.grpc.inbound-max", GrpcLimits.INBOUND_HEAP_DIVISOR),
                    "The maximum memory for the requests of all gRPC clients, from their first byte"
                            + " until they are answered. Requests count as decompressed and parsed."
                            + " 0 means %s of the heap, but at least enough for one message of the"
                            + " maximum size.",
                    "pharos.grpc.arriving-max");
    public static final SettingKey<Duration> GRPC_MESSAGE_TIMEOUT =
            GRPC.free(
                    SettingKey.duration(
                            "pharos.grpc.message-timeout",
                            GrpcLimits.STANDARD.inbound().messageTimeout(),
                            Unit.s,
                            "1s..1h"),
                    "How long a gRPC client may take to send a complete request, and to read a"
                            + " complete response.");
    public static final SettingKey<Duration> GRPC_PING_INTERVAL_MIN =
            GRPC.free(
                    SettingKey.duration(
                            "pharos.grpc.ping-interval-min",
                            GrpcLimits.STANDARD.inbound().pingEveryMin(),
                            Unit.s,
                            "100ms..1h"),
                    "The shortest allowed interval between the HTTP/2 pings of a gRPC client.",
                    "pharos.grpc.ping-every-min");
    public static final SettingKey<Integer> GRPC_PUSHES_MAX =
            GRPC.free(
                    SettingKey.integer(
                            "pharos.grpc.pushes-max",
                            GrpcLimits.STANDARD.outbound().pushesMax(),
                            "100..10000000"),
                    "The maximum number of pushes that wait to be sent to one gRPC client. Several"
                            + " changes of the same service or configuration count as one push."
                            + " Above this limit, the connection is closed.");
    public static final SettingKey<Integer> GRPC_UNACKED_MAX =
            GRPC.free(
                    SettingKey.integer(
                            "pharos.grpc.unacked-max",
                            GrpcLimits.STANDARD.outbound().unackedMax(),
                            "10..10000000"),
                    "The maximum number of unacknowledged pushes to one gRPC client. Further pushes"
                            + " wait until the client acknowledges earlier pushes.");
    public static final SettingKey<Long> GRPC_ANSWERS_MAX =
            GRPC.free(
                    SettingKey.size(
                            "pharos.grpc.responses-max",
                            GrpcLimits.STANDARD.outbound().answersMaxBytes(),
                            "1MB..1GB"),
                    "The maximum total size of the responses that one gRPC client has not read yet."
                            + " Above this limit, the client's requests are refused.",
                    "pharos.grpc.answers-max");
    public static final SettingKey<Long> GRPC_UNREAD_MAX =
            GRPC.free(
                    SettingKey.memory("pharos.grpc.unread-max", GrpcLimits.UNREAD_HEAP_DIVISOR),
                    "The maximum total size of the messages that gRPC clients have not read yet."
                            + " Above this limit, the node delays sending large messages. 0 means"
                            + " %s of the heap.");
    public static final SettingKey<Duration> GRPC_SETUP_TIMEOUT =
            GRPC.free(
                    SettingKey.duration(
                            "pharos.grpc.setup-timeout",
                            GrpcLimits.STANDARD.timeouts().setup(),
                            Unit.s,
                            "100ms..60s"),
                    "How long a new gRPC client may take to send its connection set-up message.");
    public static final SettingKey<Duration> GRPC_QUIET_AFTER_SETUP =
            GRPC.free(
                    SettingKey.duration(
                            "pharos.grpc.quiet-after-setup",
                            GrpcLimits.STANDARD.timeouts().quietAfterSetup(),
                            Unit.ms,
                            "0ms..10s"),
                    "How long the node waits before it sends the first push to a newly connected"
                            + " gRPC client. Nacos clients need this time before they can handle"
                            + " pushes.");
    public static final SettingKey<Duration> GRPC_IDLE_TIMEOUT =
            GRPC.free(
                    SettingKey.duration(
                            "pharos.grpc.idle-check-after",
                            GrpcLimits.STANDARD.timeouts().idle(),
                            Unit.s,
                            "1s..1h"),
                    "How long a gRPC client may be silent before the node sends it a liveness"
                            + " check.",
                    "pharos.grpc.silence");
    public static final SettingKey<Duration> GRPC_DETECTION_TIMEOUT =
            GRPC.free(
                    SettingKey.duration(
                            "pharos.grpc.detection-timeout",
                            GrpcLimits.STANDARD.timeouts().detection(),
                            Unit.s,
                            "100ms..60s"),
                    "How long a gRPC client may take to answer a liveness check before its"
                            + " connection is closed.");
    public static final SettingKey<Duration> GRPC_ACK_TIMEOUT =
            GRPC.free(
                    SettingKey.duration(
                            "pharos.grpc.ack-timeout",
                            GrpcLimits.STANDARD.timeouts().ack(),
                            Unit.s,
                            "100ms..60s"),
                    "How long a gRPC client may take to acknowledge a push.");
    public static final SettingKey<Duration> GRPC_BLOCKED_TIMEOUT =
            GRPC.free(
                    SettingKey.duration(
                            "pharos.grpc.blocked-timeout",
                            GrpcLimits.STANDARD.timeouts().blocked(),
                            Unit.s,
                            "1s..1h"),
                    "The node closes the connection of a gRPC client that reads nothing for this"
                            + " long, although messages are waiting for it.");

    static final List<SettingGroup> GROUPS =
            List.of(
                    ADDRESSES,
                    CLUSTER,
                    ACCOUNTS,
                    LDAP,
                    OIDC,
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

    /** Returns all settings in the order of the documentation. */
    public static List<SettingKey<?>> all() {
        return declarations().stream().<SettingKey<?>>map(Declaration::key).toList();
    }

    public static List<Declaration> declarations() {
        return GROUPS.stream().flatMap(group -> group.declarations().stream()).toList();
    }
}
