package dev.pharos.testkit.repository;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import dev.pharos.core.model.Catalogue;
import dev.pharos.server.httpclient.HttpSender;
import dev.pharos.server.httpclient.OutgoingRequest;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.service.layout.Layout;
import dev.pharos.server.service.layout.Layouts;
import java.net.Socket;
import java.net.URL;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The rules that the modules cannot express: the layers inside a module, and the packages that may
 * use a library. A module also sees the libraries of the modules below it.
 */
final class ArchitectureTest {
    // Every package name stands here once; ".." includes the packages below it.
    private static final String CORE = "dev.pharos.core..";
    private static final String ACCESS = "dev.pharos.core.access..";
    private static final String COMMAND = "dev.pharos.core.command..";
    private static final String CONFIG = "dev.pharos.core.config..";
    private static final String CONTACT = "dev.pharos.core.contact..";
    private static final String HOLD = "dev.pharos.core.hold..";
    private static final String SYNC = "dev.pharos.core.sync..";
    private static final String ENCRYPTION = "dev.pharos.core.encryption..";
    private static final String MEMORY = "dev.pharos.core.memory..";
    private static final String MODEL = "dev.pharos.core.model..";
    private static final String NAMING = "dev.pharos.core.naming..";
    private static final String REVIEW = "dev.pharos.core.review..";
    private static final String LOCK = "dev.pharos.core.lock..";
    private static final String WEBHOOK = "dev.pharos.core.webhook..";
    private static final String LINK = "dev.pharos.core.link..";
    private static final String REPLICATION = "dev.pharos.core.replication..";
    private static final String TEXT = "dev.pharos.server.text..";

    private static final String SERVER = "dev.pharos.server..";
    private static final String API = "dev.pharos.server.api..";
    private static final String AUTH = "dev.pharos.server.auth..";
    private static final String BACKUP = "dev.pharos.server.backup..";
    private static final String BOOTSTRAP = "dev.pharos.server.bootstrap..";
    private static final String CLI = "dev.pharos.server.cli..";
    private static final String CLUSTER = "dev.pharos.server.cluster..";
    private static final String FOLDER = "dev.pharos.server.folder..";
    private static final String HEALTHCHECK = "dev.pharos.server.healthcheck..";
    private static final String OIDC = "dev.pharos.server.oidc..";
    private static final String LDAP = "dev.pharos.server.ldap..";
    private static final String LOGGING = "dev.pharos.server.logging..";
    private static final String PUSH = "dev.pharos.server.push..";
    private static final String SERVICE = "dev.pharos.server.service..";
    private static final String SETTINGS = "dev.pharos.server.settings..";
    private static final String SPI = "dev.pharos.server.spi..";
    private static final String STATE = "dev.pharos.server.state..";
    private static final String STORAGE = "dev.pharos.server.storage..";
    private static final String TLS = "dev.pharos.server.tls..";

    private static final String CLUSTER_AGREEMENT = "dev.pharos.server.cluster.agreement..";
    private static final String CLUSTER_MEMBERSHIP = "dev.pharos.server.cluster.membership..";
    private static final String CLUSTER_QUERY = "dev.pharos.server.cluster.query..";
    private static final String CLUSTER_REPORT = "dev.pharos.server.cluster.report..";
    private static final String CLUSTER_SEED = "dev.pharos.server.cluster.seed..";
    private static final String CLUSTER_CODEC = "dev.pharos.server.cluster.codec..";
    private static final String CLUSTER_RAFT = "dev.pharos.server.cluster.raft..";
    private static final String CLUSTER_REPLICATION = "dev.pharos.server.cluster.replication..";
    private static final String CLUSTER_TRANSPORT = "dev.pharos.server.cluster.transport..";

    private static final String STORAGE_INTERFACE = "dev.pharos.server.storage";
    private static final String STORAGE_CHANGELOG = "dev.pharos.server.storage.changelog..";
    private static final String STORAGE_COMMANDLOG = "dev.pharos.server.storage.commandlog..";
    private static final String STORAGE_CONNECTION = "dev.pharos.server.storage.connection..";
    private static final String STORAGE_FACTORY = "dev.pharos.server.storage.factory..";
    private static final String STORAGE_DIALECT = "dev.pharos.server.storage.dialect..";
    private static final String STORAGE_PRIMARY = "dev.pharos.server.storage.primary..";
    private static final String STORAGE_RECOVERY = "dev.pharos.server.storage.recovery..";
    private static final String STORAGE_TABLES = "dev.pharos.server.storage.tables..";

    private static final String SERVICE_SHARED = "dev.pharos.server.service";
    private static final String SERVICE_ACCOUNT = "dev.pharos.server.service.account..";
    private static final String SERVICE_ASSET = "dev.pharos.server.service.asset..";
    private static final String SERVICE_LAYOUT = "dev.pharos.server.service.layout..";
    private static final String SERVICE_AGENT = "dev.pharos.server.service.agent..";
    private static final String SERVICE_CONFIG = "dev.pharos.server.service.config..";
    private static final String SERVICE_HOLD = "dev.pharos.server.service.hold..";
    private static final String SERVICE_SYNC = "dev.pharos.server.service.sync..";
    private static final String SERVICE_ENCRYPTION = "dev.pharos.server.service.encryption..";
    private static final String SERVICE_MCP = "dev.pharos.server.service.mcp..";
    private static final String SERVICE_MEMORY = "dev.pharos.server.service.memory..";
    private static final String SERVICE_RETENTION = "dev.pharos.server.service.retention..";
    private static final String SERVICE_REVIEW = "dev.pharos.server.service.review..";
    private static final String SERVICE_EFFECT = "dev.pharos.server.service.effect..";
    private static final String SERVICE_ROLLBACK = "dev.pharos.server.service.rollback..";
    private static final String SERVICE_RECOVERY = "dev.pharos.server.service.recovery..";
    private static final String SERVICE_OVERVIEW = "dev.pharos.server.service.overview..";
    private static final String SERVICE_LOCK = "dev.pharos.server.service.lock..";
    private static final String SERVICE_VERSIONED = "dev.pharos.server.service.versioned..";
    private static final String SERVICE_WEBHOOK = "dev.pharos.server.service.webhook..";
    private static final String SERVICE_LINK = "dev.pharos.server.service.link..";
    private static final String SERVICE_NAMING = "dev.pharos.server.service.naming..";

    private static final String API_AUTH = "dev.pharos.server.api.auth..";
    private static final String API_CONSOLE = "dev.pharos.server.api.console..";
    private static final String API_GRPC = "dev.pharos.server.api.grpc..";
    private static final String API_HTTP = "dev.pharos.server.api.http..";
    private static final String API_JSON = "dev.pharos.server.api.json..";
    private static final String API_NET = "dev.pharos.server.api.net..";
    private static final String API_RPC = "dev.pharos.server.api.rpc..";
    private static final String API_ENDPOINT = "dev.pharos.server.api.endpoint..";
    private static final String API_RESPONSE = "dev.pharos.server.api.response..";
    private static final String API_NAMING = "dev.pharos.server.api.naming..";
    private static final String API_CONFIG = "dev.pharos.server.api.config..";
    private static final String API_ENCRYPTION = "dev.pharos.server.api.encryption..";
    private static final String API_TRANSFER = "dev.pharos.server.api.transfer..";
    private static final String API_REVIEW = "dev.pharos.server.api.review..";
    private static final String API_WEBHOOK = "dev.pharos.server.api.webhook..";
    private static final String API_LINK = "dev.pharos.server.api.link..";
    private static final String REMOTE = "dev.pharos.server.remote..";
    private static final String API_DNS = "dev.pharos.server.api.dns..";
    private static final String API_UDP = "dev.pharos.server.api.udp..";
    private static final String API_NODE = "dev.pharos.server.api.node..";
    private static final String API_AGENT = "dev.pharos.server.api.agent..";
    private static final String API_ASSET = "dev.pharos.server.api.asset..";
    private static final String API_MCP = "dev.pharos.server.api.mcp..";
    private static final String API_JSON_AI = "dev.pharos.server.api.json.ai..";

    /** Main classes of all modules. */
    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .importPackages("dev.pharos");

    @Test
    void packagesOfCoreUseOnlyTheirLowerLayers() {
        checkLayers(
                CORE,
                layer(MEMORY),
                layer(MODEL).mayUse(MEMORY),
                layer(COMMAND).mayUse(MODEL),
                layer(CONFIG).mayUse(COMMAND, MEMORY, MODEL),
                layer(ENCRYPTION).mayUse(COMMAND, MODEL),
                layer(ACCESS).mayUse(COMMAND, CONFIG, MEMORY, MODEL),
                layer(REVIEW).mayUse(COMMAND, CONFIG, MEMORY, MODEL),
                layer(HOLD).mayUse(COMMAND, MEMORY, MODEL),
                layer(SYNC).mayUse(COMMAND, MEMORY, MODEL),
                layer(LOCK).mayUse(COMMAND, MEMORY, MODEL),
                layer(WEBHOOK).mayUse(COMMAND, MEMORY, MODEL),
                layer(CONTACT).mayUse(MODEL),
                layer(NAMING).mayUse(COMMAND, CONTACT, MEMORY, MODEL),
                layer(LINK).mayUse(ACCESS, COMMAND, MEMORY, MODEL, NAMING),
                layer(REPLICATION).mayUse(COMMAND, CONTACT, MODEL, NAMING));
    }

    /** The API reaches the state only through the services, which check permissions and limits. */
    @Test
    void onlyTheServicesUseTheStateAndThePasswords() {
        layered(
                        layer(AUTH),
                        layer(PUSH),
                        layer(STATE).mayUse(PUSH),
                        layer(SERVICE).mayUse(AUTH, PUSH, STATE),
                        layer(API).mayUse(SERVICE),
                        layer(REMOTE).mayUse(API, SERVICE))
                .check(CLASSES);
    }

    /** Only {@code bootstrap} reads the settings, and knows all other packages. */
    @Test
    void packagesOfTheNodeUseOnlyTheirLowerLayers() {
        layered(
                        layer(API),
                        layer(SETTINGS).mayUse(API),
                        layer(LOGGING),
                        layer(HEALTHCHECK),
                        layer(LDAP),
                        layer(OIDC),
                        layer(FOLDER),
                        layer(BACKUP).mayUse(FOLDER),
                        layer(BOOTSTRAP)
                                .mayUse(
                                        API,
                                        BACKUP,
                                        FOLDER,
                                        HEALTHCHECK,
                                        LDAP,
                                        LOGGING,
                                        OIDC,
                                        SETTINGS))
                .check(CLASSES);
    }

    @Test
    void packagesOfTheClusterUseOnlyTheirLowerLayers() {
        checkLayers(
                CLUSTER,
                layer(CLUSTER_CODEC),
                layer(CLUSTER_REPLICATION).mayUse(CLUSTER_CODEC),
                layer(CLUSTER_TRANSPORT).mayUse(CLUSTER_CODEC),
                layer(CLUSTER_QUERY).mayUse(CLUSTER_CODEC),
                layer(CLUSTER_SEED),
                layer(CLUSTER_REPORT).mayUse(CLUSTER_CODEC, CLUSTER_SEED, CLUSTER_TRANSPORT),
                layer(CLUSTER_MEMBERSHIP)
                        .mayUse(CLUSTER_CODEC, CLUSTER_REPORT, CLUSTER_SEED, CLUSTER_TRANSPORT),
                layer(CLUSTER_AGREEMENT)
                        .mayUse(
                                CLUSTER_CODEC,
                                CLUSTER_MEMBERSHIP,
                                CLUSTER_REPORT,
                                CLUSTER_TRANSPORT),
                layer(CLUSTER_RAFT).mayUse(CLUSTER_MEMBERSHIP, CLUSTER_CODEC));
    }

    @Test
    void onlyTheInterfaceOfTheStorageIsUsedOutsideOfIt() {
        noClasses()
                .that()
                .resideInAPackage(SERVER)
                .and()
                .resideOutsideOfPackage(STORAGE)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        STORAGE_CHANGELOG,
                        STORAGE_COMMANDLOG,
                        STORAGE_CONNECTION,
                        STORAGE_DIALECT,
                        STORAGE_PRIMARY,
                        STORAGE_RECOVERY,
                        STORAGE_TABLES)
                .check(CLASSES);
    }

    @Test
    void packagesOfTheStorageUseOnlyTheirLowerLayers() {
        checkStackedLayers(
                STORAGE,
                STORAGE_INTERFACE,
                STORAGE_DIALECT,
                STORAGE_CONNECTION,
                STORAGE_CHANGELOG,
                STORAGE_TABLES,
                STORAGE_PRIMARY,
                STORAGE_RECOVERY,
                STORAGE_COMMANDLOG,
                STORAGE_FACTORY);
    }

    /** MCP servers and agents are kept as configurations and services; others stand alone. */
    @Test
    void packagesOfTheServicesUseOnlyTheirLowerLayers() {
        checkLayers(
                SERVICE,
                layer(SERVICE_LAYOUT),
                layer(SERVICE_SHARED).mayUse(SERVICE_LAYOUT),
                layer(SERVICE_MEMORY).mayUse(SERVICE_SHARED),
                layer(SERVICE_LOCK).mayUse(SERVICE_SHARED),
                layer(SERVICE_OVERVIEW).mayUse(SERVICE_LAYOUT, SERVICE_SHARED),
                layer(SERVICE_WEBHOOK).mayUse(SERVICE_SHARED),
                layer(SERVICE_ACCOUNT).mayUse(SERVICE_LAYOUT, SERVICE_SHARED),
                layer(SERVICE_CONFIG).mayUse(SERVICE_LAYOUT, SERVICE_MEMORY, SERVICE_SHARED),
                layer(SERVICE_HOLD).mayUse(SERVICE_CONFIG, SERVICE_SHARED),
                layer(SERVICE_SYNC).mayUse(SERVICE_REVIEW, SERVICE_CONFIG, SERVICE_SHARED),
                layer(SERVICE_ENCRYPTION).mayUse(SERVICE_LAYOUT, SERVICE_SHARED),
                layer(SERVICE_REVIEW).mayUse(SERVICE_LAYOUT, SERVICE_CONFIG, SERVICE_SHARED),
                layer(SERVICE_EFFECT).mayUse(SERVICE_LAYOUT, SERVICE_CONFIG, SERVICE_SHARED),
                layer(SERVICE_ROLLBACK)
                        .mayUse(SERVICE_LAYOUT, SERVICE_REVIEW, SERVICE_CONFIG, SERVICE_SHARED),
                layer(SERVICE_RECOVERY).mayUse(SERVICE_HOLD, SERVICE_REVIEW, SERVICE_CONFIG),
                layer(SERVICE_NAMING).mayUse(SERVICE_MEMORY, SERVICE_SHARED),
                layer(SERVICE_LINK)
                        .mayUse(SERVICE_LAYOUT, SERVICE_CONFIG, SERVICE_NAMING, SERVICE_SHARED),
                layer(SERVICE_RETENTION).mayUse(SERVICE_CONFIG, SERVICE_NAMING),
                layer(SERVICE_VERSIONED).mayUse(SERVICE_CONFIG, SERVICE_NAMING, SERVICE_SHARED),
                layer(SERVICE_AGENT)
                        .mayUse(SERVICE_LAYOUT, SERVICE_VERSIONED, SERVICE_CONFIG, SERVICE_SHARED),
                layer(SERVICE_ASSET)
                        .mayUse(SERVICE_LAYOUT, SERVICE_VERSIONED, SERVICE_CONFIG, SERVICE_SHARED),
                layer(SERVICE_MCP)
                        .mayUse(SERVICE_LAYOUT, SERVICE_VERSIONED, SERVICE_CONFIG, SERVICE_SHARED));
    }

    @Test
    void packagesOfTheConfigurationsUseOnlyTheirLowerLayers() {
        String config = "dev.pharos.server.service.config";
        checkStackedLayers(
                SERVICE_CONFIG,
                config + ".edit",
                config + ".listen",
                config,
                config + ".namespace",
                config + ".search",
                config + ".transfer");
    }

    /** All other code asks {@code Layouts}, or treats an {@code InternalConfig} as a name. */
    @Test
    void onlyTheAiRegistryKnowsHowItsObjectsAreStored() {
        String[] registry = {
            SERVICE_AGENT, SERVICE_ASSET, SERVICE_MCP, API_AGENT, API_ASSET, API_MCP
        };
        var ofLayouts =
                resideInAPackage(SERVICE_LAYOUT)
                        .and(not(belongToAnyOf(Layouts.class, Layout.class)))
                        .and(not(equivalentTo(InternalConfig.class)));
        noClasses()
                .that()
                .resideInAPackage(SERVER)
                .and()
                .resideOutsideOfPackages(registry)
                .and()
                .resideOutsideOfPackages(SERVICE_LAYOUT, API_JSON_AI, BOOTSTRAP)
                .and()
                .haveNameNotMatching(".*\\.rpc\\.(AgentRpc|McpRpc|PromptRpc|RpcDispatcher).*")
                .should()
                .dependOnClassesThat(resideInAnyPackage(registry).or(ofLayouts))
                .check(CLASSES);
    }

    @Test
    void packagesOfTheLinksUseOnlyTheirLowerLayers() {
        String link = "dev.pharos.server.service.link";
        checkStackedLayers(
                SERVICE_LINK,
                link + ".side",
                link + ".configs",
                link + ".instances",
                link + ".move",
                link);
    }

    @Test
    void packagesOfTheApiUseOnlyTheirLowerLayers() {
        checkLayers(
                API,
                layer(API_JSON),
                layer(API_NET),
                layer(API_GRPC).mayUse(API_NET),
                layer(API_HTTP).mayUse(API_NET),
                layer(API_RPC).mayUse(API_GRPC, API_JSON, API_ENDPOINT),
                layer(API_ENDPOINT).mayUse(API_HTTP, API_JSON),
                layer(API_RESPONSE).mayUse(API_HTTP, API_JSON, API_ENDPOINT),
                layer(API_DNS).mayUse(API_NET),
                layer(API_UDP).mayUse(API_NET, API_JSON),
                endpoints(API_NAMING, API_NET, API_UDP),
                endpoints(API_CONFIG),
                endpoints(API_ENCRYPTION),
                endpoints(API_TRANSFER, API_CONFIG),
                endpoints(API_REVIEW, API_CONFIG, API_TRANSFER),
                endpoints(API_MCP),
                endpoints(API_ASSET, API_TRANSFER),
                endpoints(API_AGENT),
                endpoints(API_WEBHOOK, API_NET),
                endpoints(API_LINK),
                endpoints(API_NODE),
                endpoints(API_AUTH),
                endpoints(API_CONSOLE, API_NAMING, API_CONFIG, API_TRANSFER));
    }

    /** Returns the layer of one subject's endpoints. */
    private static Layer endpoints(String subject, String... others) {
        Stream<String> common = Stream.of(API_HTTP, API_JSON, API_ENDPOINT, API_RESPONSE);
        return layer(subject)
                .mayUse(Stream.concat(common, Stream.of(others)).toArray(String[]::new));
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("dev.pharos.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void librariesAreUsedOnlyWhereTheyBelong() {
        checkLibrary("com.alipay.sofa.jraft..", CLUSTER_RAFT);
        checkLibrary("io.netty..", API_NET, API_DNS, API_HTTP, API_GRPC, CLUSTER_TRANSPORT, TLS);
        checkLibrary("io.grpc..", API_GRPC, CLUSTER_TRANSPORT);
        checkLibrary("com.google.protobuf..", API_GRPC, API_RPC, CLUSTER_TRANSPORT, CLUSTER_RAFT);
        checkLibrary("at.favre.lib..", AUTH);
        checkLibrary("com.unboundid..", LDAP);
        checkLibrary("com.nimbusds..", OIDC);
        checkLibrary(
                "com.fasterxml.jackson.core..",
                API,
                REMOTE,
                AUTH,
                CLUSTER,
                LOGGING,
                BOOTSTRAP,
                STORAGE,
                TEXT);
        checkLibrary("java.sql..", HEALTHCHECK, STORAGE);
        checkLibrary("com.zaxxer.hikari..", STORAGE);
        checkLibrary("org.mariadb..", STORAGE_DIALECT);
        checkLibrary("org.postgresql..", STORAGE_DIALECT);
        checkLibrary("org.yaml.snakeyaml..", API, TEXT);
        checkLibrary("com.github.difflib..", CLI);
    }

    @Test
    void onlyOnePackageSetsUpHttpClients() {
        noClasses()
                .that()
                .resideInAnyPackage(CORE, SERVER)
                .and()
                // Catalogue opens the URLs of resources in the jars.
                .doNotBelongToAnyOf(OutgoingRequest.class, HttpSender.class, Catalogue.class)
                .should()
                .callMethodWhere(
                        describe(
                                "it opens a URL",
                                call ->
                                        call.getTargetOwner().isEquivalentTo(URL.class)
                                                && call.getName().matches("open.*|getContent")))
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.net.http.HttpClient")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("io\\.netty\\..*\\.Http(ClientCodec|RequestEncoder)")
                .because("the package httpclient has the HTTP clients")
                .check(CLASSES);
    }

    /**
     * Keeps out HTTP clients that are written by hand. {@code HttpPost} and {@code SocketProber}
     * must connect to a checked address. The other listed classes do not speak HTTP/1.1.
     */
    @Test
    void onlyKnownClassesOpenSockets() {
        noClasses()
                .that()
                .resideInAPackage(SERVER)
                .and()
                .haveNameNotMatching(
                        ".*\\.(HttpPost|SocketProber|GrpcProbe|GrpcPortCheck|Callee|Relay)")
                .should()
                .callConstructorWhere(
                        describe(
                                "it creates a socket",
                                call -> call.getTargetOwner().isEquivalentTo(Socket.class)))
                .because("the package httpclient has the HTTP clients")
                .check(CLASSES);
    }

    @Test
    void coreIsDeterministic() {
        CodeRules.deterministic(CORE).check(CLASSES);
    }

    @Test
    void staticFieldsAreConstants() {
        CodeRules.constantStaticFields().check(CLASSES);
    }

    /** Checks the dependencies between packages, and that no class is outside of them. */
    private static void checkLayers(String parent, Layer... layers) {
        layered(layers)
                .ensureAllClassesAreContainedInArchitecture()
                .check(CLASSES.that(resideInAPackage(parent)));
    }

    private static LayeredArchitecture layered(Layer... layers) {
        LayeredArchitecture rule = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (Layer layer : layers) {
            rule = rule.layer(layer.name).definedBy(layer.name);
        }
        for (Layer layer : layers) {
            var access = rule.whereLayer(layer.name);
            rule =
                    layer.used.isEmpty()
                            ? access.mayNotAccessAnyLayer()
                            : access.mayOnlyAccessLayers(layer.used.toArray(String[]::new));
        }
        return rule;
    }

    /** Checks that each layer uses only the layers that are listed before it. */
    private static void checkStackedLayers(String parent, String... names) {
        checkLayers(
                parent,
                IntStream.range(0, names.length)
                        .mapToObj(i -> layer(names[i]).mayUse(Arrays.copyOf(names, i)))
                        .toArray(Layer[]::new));
    }

    private static void checkLibrary(String library, String... users) {
        noClasses()
                .that()
                .resideInAnyPackage(CORE, SERVER)
                .and()
                .resideOutsideOfPackages(users)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .check(CLASSES);
    }

    private static Layer layer(String name) {
        return new Layer(name, List.of());
    }

    private record Layer(String name, List<String> used) {
        Layer mayUse(String... others) {
            return new Layer(name, List.of(others));
        }
    }
}
