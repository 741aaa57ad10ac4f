package dev.pharos.server.remote.link;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.config.edit.ConfigTypes;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.RefusedException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The namespaces and configurations of the other side. It uses the API for operators, which returns
 * the main version even if a gray release exists.
 */
public final class RemoteConfigs implements ConfigSide {
    /** The endpoint at which a Pharos shows all gray releases to administrators. */
    private static final String GRAYS = "/v3/console/ops/config/gray";

    /** The largest form that the Tomcat of a Nacos reads by default. */
    private static final int FORM_MAX_BYTES = 2 << 20;

    private static final int HISTORY_PAGE = 100;

    private static final Phrase TWO_VERSIONS =
            new Phrase(
                    "this Nacos has two versions of it: one for clients without a namespace, and"
                            + " one for clients whose namespace is set to public. Make them equal,"
                            + " or delete one");

    /**
     * A version, as the server stores it.
     *
     * @param md5 the md5 that the server has stored. It differs from the md5 of the content if the
     *     server encrypts the content.
     * @param author the user who made the last change, or an empty string if that is unknown
     */
    public record Stored(Version version, String md5, String author) {}

    private final RemotePages pages;
    private final RemoteHttp http;
    private final Product product;
    private final String author;
    private final Optional<NamingConnections> grpc;
    private final Map<Namespace, List<ConfigIndex>> indexes = new ConcurrentHashMap<>();
    private volatile @Nullable Boolean revealsTagGrays;

    /**
     * Creates the instance.
     *
     * @param author the name that the history of the other side shows, if that side lets a client
     *     choose it
     * @param grpc the connections for the contents that are too large for HTTP
     */
    RemoteConfigs(RemotePages pages, String author, Optional<NamingConnections> grpc) {
        this.pages = pages;
        this.http = pages.http();
        this.product = pages.product();
        this.author = author;
        this.grpc = grpc;
    }

    /** Returns an index for each tenant under which the server stores a namespace. */
    private List<ConfigIndex> indexes(Namespace namespace) {
        Function<String, ConfigIndex> index =
                tenant -> new ConfigIndex(pages, namespace, tenant, key -> fetch(key, tenant));
        return indexes.computeIfAbsent(
                namespace, _ -> tenants(namespace).stream().map(index).toList());
    }

    private List<String> tenants(Namespace namespace) {
        return tenants(namespace, product.splitsPublic());
    }

    private static List<String> tenants(Namespace namespace, boolean splitsPublic) {
        if (!namespace.isPublic()) {
            return List.of(namespace.id());
        }
        return splitsPublic ? List.of("", namespace.id()) : List.of("");
    }

    /**
     * Returns the indexes of the tenants that have a configuration, or that get it if it is new.
     */
    private List<ConfigIndex> holders(ConfigKey key) {
        List<ConfigIndex> all = indexes(key.namespace());
        List<ConfigIndex> holders =
                all.stream().filter(one -> one.storedMd5(key).isPresent()).toList();
        return holders.isEmpty() ? all.subList(0, 1) : holders;
    }

    private ConfigIndex index(ConfigKey key) {
        return holders(key).getFirst();
    }

    @Override
    public List<NamespaceDefinition> namespaces() throws IOException {
        List<JsonObject> listed =
                http.get(namespacesPath("/list"), Map.of())
                        .requireAllowed(new Phrase("its namespaces"))
                        .read(json -> json.objects("data"));
        List<NamespaceDefinition> all = new ArrayList<>();
        for (JsonObject one : listed) {
            Namespace id = Namespace.of(one.text("namespace", ""));
            if (!id.isPublic()) {
                all.add(
                        new NamespaceDefinition(
                                id, one.text("namespaceShowName", ""), description(id, one), 0, 0));
            }
        }
        return all;
    }

    /** Nacos 1.1.3 leaves the description out of its list, so it needs a further request. */
    private String description(Namespace id, JsonObject listed) throws IOException {
        String field = "namespaceDesc";
        return listed.names().contains(field) || !product.isBefore14()
                ? listed.text(field, "")
                : http.get(namespacesPath(""), Map.of("show", "all", "namespaceId", id.id()))
                        .read(json -> json.text(field, ""));
    }

    private String namespacesPath(String suffix) {
        return product.path("/console/namespaces", "/core/namespace" + suffix);
    }

    @Override
    public void createNamespace(NamespaceDefinition namespace) throws IOException {
        String idField = product.isV3() ? "namespaceId" : "customNamespaceId";
        Map<String, String> form = new HashMap<>();
        form.put(idField, namespace.namespace().id());
        form.put("namespaceName", namespace.name());
        form.put("namespaceDesc", namespace.desc());
        requireDone(http.post(namespacesPath(""), form, Map.of()));
    }

    @Override
    public Map<ConfigKey, String> md5s(Namespace namespace) throws IOException {
        Map<ConfigKey, String> all = new HashMap<>();
        for (ConfigIndex index : indexes(namespace)) {
            index.md5s().forEach(all::putIfAbsent);
        }
        return all;
    }

    @Override
    public Map<ConfigKey, Phrase> unclear(Namespace namespace) {
        List<ConfigIndex> all = indexes(namespace);
        Map<ConfigKey, Phrase> unclear = new HashMap<>();
        all.forEach(index -> unclear.putAll(index.unreadable()));
        if (all.size() > 1) {
            all.getLast()
                    .differingFrom(all.getFirst())
                    .forEach(key -> unclear.put(key, TWO_VERSIONS));
        }
        return unclear;
    }

    @Override
    public Optional<Version> read(ConfigKey key) throws IOException {
        return stored(key).map(Stored::version);
    }

    /** Like {@link #read}, with what the server stores beside the version. */
    public Optional<Stored> stored(ConfigKey key) throws IOException {
        ConfigIndex index = index(key);
        Optional<Stored> stored = fetch(key, index.tenant());
        index.update(key, stored);
        return stored;
    }

    @Override
    public Optional<Long> modifiedSecond(ConfigKey key) throws IOException {
        if (!revealsDetails()) {
            return Optional.empty();
        }
        RemoteHttp.Response response = http.get(path(), Forms.with(parameters(key), "show", "all"));
        return Json.read(
                        response.body(), json -> product.data(json).number("modifyTime", 0) / 1_000)
                .filter(second -> second > 0);
    }

    @Override
    public boolean lacksHistory(ConfigKey key) throws IOException {
        return revealsDetails()
                && history(key, HISTORY_PAGE).read(json -> hasOnlyObserved(product.data(json)));
    }

    private static boolean hasOnlyObserved(JsonObject page) {
        return page.number("totalCount", -1)
                == page.objects("pageItems").stream().filter(RemoteConfigs::isObserved).count();
    }

    /** A Pharos records a loss in its history, although no user has made that change. */
    private static boolean isObserved(JsonObject row) {
        return row.text("srcUser", "").equals(BuiltInUsers.DATABASE);
    }

    @Override
    public Optional<String> lastGrayChange(ConfigKey key) throws IOException {
        return history(key, HISTORY_PAGE)
                .read(json -> lastGrayChange(product.data(json).objects("pageItems")));
    }

    /** Includes the time, because a restored database uses its ids again. */
    private static Optional<String> lastGrayChange(List<JsonObject> rows) {
        for (JsonObject row : rows) {
            if (row.text("publishType", "").equals("gray") && !isObserved(row)) {
                return Optional.of(
                        row.text("id", "")
                                + " "
                                + row.text("modifyTime", row.text("lastModifiedTime", "")));
            }
        }
        return rows.size() < HISTORY_PAGE ? Optional.of("") : Optional.empty();
    }

    private RemoteHttp.Response history(ConfigKey key, int size) throws IOException {
        return pages.page(
                product.path("/cs/history", "/cs/history/list"),
                Forms.with(parameters(key), "search", "accurate"),
                1,
                size);
    }

    /** Returns the md5 that the server had stored at the last read, or an empty string. */
    public String storedMd5(ConfigKey key) {
        return index(key).storedMd5(key).orElse("");
    }

    /**
     * Returns the md5 of the content that clients get, or an empty string if they get none. The
     * cache of Nacos can lag behind its database. The result is empty if the API cannot tell.
     */
    public Optional<String> servedMd5(ConfigKey key) throws IOException {
        // A read over HTTP replaces the tenant "public" by an empty tenant.
        if (product.isV3() || index(key).tenant().equals(Namespace.PUBLIC.id())) {
            return Optional.empty();
        }
        RemoteHttp.Response response = http.get(path(), parameters(key));
        return Optional.of(
                response.status() == HttpURLConnection.HTTP_NOT_FOUND
                        ? ""
                        : ConfigContent.of(response.require().body(), "", "").md5());
    }

    @Override
    public List<Gray> grays(ConfigKey key) throws IOException {
        if (revealsTagGrays()) {
            RemoteHttp.Response all = http.get(GRAYS, parametersV3(key));
            return all.read(
                    json ->
                            json.objects("data").stream()
                                    .map(RemoteConfigs::grayOfPharos)
                                    .toList());
        }
        if (product.kind() == Product.Kind.R_NACOS) {
            return List.of();
        }
        RemoteHttp.Response response = beta("GET", key, Map.of());
        if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
            return List.of();
        }
        // If its database fails, Nacos 2 answers with the status 200, no data and an error code.
        if (response.read(json -> json.integer("code", 0)) > HttpURLConnection.HTTP_OK) {
            throw new RefusedException(response.reason());
        }
        return response.read(
                json -> json.object("data").map(RemoteConfigs::grayOfNacos).stream().toList());
    }

    @Override
    public void startGray(ConfigKey key, Gray gray, Expected expected) throws IOException {
        if (product.pharosId().isEmpty()
                && gray.addresses().stream().anyMatch(one -> one.endsWith("%"))) {
            throw new RefusedException(new Phrase("Nacos has no gray release by percentage"));
        }
        if (!gray.content().isReadable()) {
            throw new RefusedException(new Phrase("this cluster cannot decrypt the gray release"));
        }
        Map<String, String> form = new Version(gray.content(), ConfigMetadata.NONE).toParameters();
        form.putAll(parameters(key));
        Map<String, String> headers = headers(expected);
        headers.put("betaIps", String.join(",", gray.addresses()));
        requireDone(http.post(path(), form, headers));
    }

    @Override
    public void stopGray(ConfigKey key, Expected expected) throws IOException {
        requireDone(beta("DELETE", key, headers(expected)));
    }

    /** Returns the headers with which a Pharos checks a condition. Other servers get none. */
    private Map<String, String> headers(Expected expected) {
        Map<String, String> headers = new HashMap<>();
        if (product.pharosId().isEmpty()) {
            return headers;
        }
        if (expected.md5().isEmpty()) {
            headers.put("If-None-Match", "*");
        } else {
            headers.put("If-Match", expected.md5());
        }
        expected.metadataDigest().ifPresent(digest -> headers.put("Pharos-If-Details", digest));
        return headers;
    }

    /** Sends a request about the gray release by address, which Nacos calls beta. */
    private RemoteHttp.Response beta(String method, ConfigKey key, Map<String, String> headers)
            throws IOException {
        return product.isV3()
                ? http.sendQuery(method, path() + "/beta", parameters(key), headers)
                : http.sendQuery(
                        method, path(), Forms.with(parameters(key), "beta", "true"), headers);
    }

    private static Gray grayOfPharos(JsonObject json) {
        String rule = json.text("rule", "");
        boolean isTag = json.text("kind", "").equals("tag");
        return new Gray(
                isTag ? new GrayRelease.TagRule(rule) : new GrayRelease.AddressRule(rule),
                content(json),
                json.text("modifyUser", ""),
                json.number("modifyTime", 0) / 1_000);
    }

    private static Gray grayOfNacos(JsonObject json) {
        String addresses =
                json.text("betaIps")
                        .orElseGet(() -> Json.parse(json.text("grayRule", "{}")).text("expr", ""));
        return new Gray(
                new GrayRelease.AddressRule(addresses),
                content(json),
                "",
                json.number("modifyTime", 0) / 1_000);
    }

    @Override
    public boolean revealsTagGrays() throws IOException {
        Boolean known = revealsTagGrays;
        if (known == null) {
            known = http.get(GRAYS, Map.of("dataId", "a", "groupName", "a")).isSuccess();
            revealsTagGrays = known;
        }
        return known;
    }

    @Override
    public boolean revealsDetails() {
        return product.kind() != Product.Kind.R_NACOS;
    }

    private Optional<Stored> fetch(ConfigKey key, String tenant) throws IOException {
        RemoteHttp.Response response =
                http.get(path(), Forms.with(parameters(key, tenant), "show", "all"));
        if (response.status() == HttpURLConnection.HTTP_NOT_FOUND
                || (response.isSuccess()
                        && response.body().isEmpty()
                        && product.kind() != Product.Kind.R_NACOS)) {
            return Optional.empty();
        }
        if (product.kind() == Product.Kind.R_NACOS) {
            // r-nacos returns only the content, so the type comes from the file extension.
            String type = ConfigTypes.ofName(key.dataId()).orElse("");
            ConfigContent content = ConfigContent.of(response.require().body(), type, "");
            return Optional.of(
                    new Stored(new Version(content, ConfigMetadata.NONE), content.md5(), ""));
        }
        return response.read(
                json ->
                        Optional.of(product.data(json))
                                .filter(data -> data.has("content"))
                                .map(RemoteConfigs::parse));
    }

    /** Reads the content from a configuration in an answer of the API. */
    public static ConfigContent content(JsonObject json) {
        return ConfigContent.of(
                json.text("content", ""), json.text("type", ""), json.text("encryptedDataKey", ""));
    }

    private static Stored parse(JsonObject json) {
        ConfigContent content = content(json);
        String md5 = json.text("md5", content.md5());
        // If the md5 belongs to another text, the server's encryption plugin has decrypted the
        // content.
        ConfigContent served =
                md5.equals(content.md5())
                        ? content
                        : ConfigContent.of(content.text(), content.type(), "");
        ConfigMetadata metadata =
                new ConfigMetadata(
                        Optional.of(json.text("appName", "")),
                        Optional.of(CommaList.parse(json.text("configTags", ""))),
                        json.text("desc"),
                        json.text("use"),
                        json.text("effect"),
                        json.text("schema"));
        return new Stored(new Version(served, metadata), md5, json.text("createUser", ""));
    }

    @Override
    public void publish(ConfigKey key, Version version, String expectedMd5) throws IOException {
        for (ConfigIndex index : holders(key)) {
            publish(index, key, version, new Expected(expectedMd5, true));
        }
    }

    @Override
    public void replace(ConfigKey key, Version version, Version current) throws IOException {
        for (ConfigIndex index : holders(key)) {
            publish(index, key, version, current.unchanged());
        }
    }

    private void publish(ConfigIndex index, ConfigKey key, Version version, Expected expected)
            throws IOException {
        // No content has the md5 "0". So this value lets the server create the configuration, but
        // not replace one.
        String casMd5 =
                expected.md5().isEmpty()
                        ? "0"
                        : index.storedMd5(key)
                                .filter(md5 -> md5.matches("\\p{Alnum}+"))
                                .orElse(expected.md5());
        Map<String, String> form = version.toParameters();
        form.put("src_user", author);
        form.putAll(parameters(key, index.tenant()));
        if (product.isV3()) {
            form.put("srcUser", author);
            form.put("configTags", form.get("config_tags"));
        }
        boolean isLarge = product.number() > 0 && Forms.encode(form).length() >= FORM_MAX_BYTES;
        if (isLarge) {
            publishOverGrpc(key, index.tenant(), form, casMd5);
        } else {
            Map<String, String> headers = headers(expected);
            headers.put("casMd5", casMd5);
            requireDone(http.post(path(), form, headers));
        }
        index.update(key, Optional.of(new Stored(version, version.content().md5(), author)));
    }

    private void publishOverGrpc(
            ConfigKey key, String tenant, Map<String, String> form, String casMd5)
            throws IOException {
        Phrase reason =
                new Phrase(
                        "the request is larger than the 2 MB that Nacos accepts over HTTP, and the"
                                + " link does not use gRPC");
        NamingConnection connection =
                grpc.orElseThrow(() -> new RefusedException(reason)).withRoom(key.namespace());
        String content = form.remove("content");
        connection.request(
                "ConfigPublishRequest",
                json ->
                        json.text("module", "config")
                                .text("tenant", tenant)
                                .text("group", key.group())
                                .text("dataId", key.dataId())
                                .text("content", content)
                                .text("casMd5", casMd5)
                                .texts("additionMap", form));
    }

    @Override
    public void remove(ConfigKey key, String expectedMd5) throws IOException {
        for (ConfigIndex index : holders(key)) {
            Map<String, String> headers = headers(new Expected(expectedMd5, true));
            requireDone(http.sendQuery("DELETE", path(), parameters(key, index.tenant()), headers));
            index.update(key, Optional.empty());
        }
    }

    private static void requireDone(RemoteHttp.Response response) throws RefusedException {
        if (response.require().body().equals("false")
                || response.body().contains("\"data\":false")) {
            throw new RefusedException(
                    new Phrase("the server has answered false, without a reason"));
        }
    }

    /** Returns the IP addresses of the clients that listen to a configuration. */
    List<String> listeners(ConfigKey key) throws IOException {
        if (product.kind() == Product.Kind.R_NACOS) {
            throw new RefusedException(
                    new Phrase("r-nacos does not show the listeners of configurations in its API"));
        }
        String field = product.isV3() ? "listenersStatus" : "lisentersGroupkeyStatus";
        List<String> all = new ArrayList<>();
        for (String tenant : tenants(key.namespace(), product.splitsPublicListeners())) {
            http.get(
                            product.path("/cs/configs/listener", "/cs/config/listener"),
                            parameters(key, tenant))
                    .read(json -> product.data(json).textMap(field).keySet())
                    .forEach(client -> all.add(client.isBlank() ? "?" : RemoteHttp.brief(client)));
        }
        return all;
    }

    private String path() {
        return product.path("/cs/configs", "/cs/config");
    }

    private Map<String, String> parameters(ConfigKey key) {
        return parameters(key, index(key).tenant());
    }

    private Map<String, String> parameters(ConfigKey key, String tenant) {
        return product.isV3()
                ? parametersV3(key)
                : Map.of("dataId", key.dataId(), "group", key.group(), "tenant", tenant);
    }

    private static Map<String, String> parametersV3(ConfigKey key) {
        return Map.of(
                "dataId",
                key.dataId(),
                "groupName",
                key.group(),
                "namespaceId",
                key.namespace().id());
    }
}
