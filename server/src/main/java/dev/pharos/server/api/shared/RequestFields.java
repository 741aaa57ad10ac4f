package dev.pharos.server.api.shared;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.text.CommaList;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.service.Page;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;

/**
 * Parameters of a request to the APIs v2 and v3. Values are trimmed, and a blank one counts as
 * absent.
 *
 * <p>Names that a request creates obey the rules of Nacos 2.x and 3.x. Other names exist, because
 * another API allows them; they can be read, changed and removed here.
 *
 * <p>Fails: {@code Invalid} with the name of a parameter that is missing or cannot be converted.
 */
public record RequestFields(HttpCall call) {
    private static final int NAMESPACE_MAX = 64;
    private static final int GROUP_MAX = 128;
    private static final int PORT_MAX = 65_535;
    private static final int PAGE_SIZE = 100;

    /** Returns the parameters by the rules that all API generations share. */
    public TrimmedParameters values() {
        return new TrimmedParameters(call::parameter);
    }

    /** Returns the parameters of a form, or the members of a JSON body. */
    public TrimmedParameters formOrJson() {
        return call.contentType().filter(type -> type.contains("json")).isPresent()
                ? new TrimmedParameters(Json.parse(call.body())::text)
                : values();
    }

    public Optional<String> text(String name) {
        return values().text(name);
    }

    public String text(String name, String fallback) {
        return text(name).orElse(fallback);
    }

    public String required(String name) {
        return values().required(name);
    }

    /** Returns the value as sent, such as the content of a configuration. */
    public Optional<String> raw(String name) {
        return call.parameter(name).filter(value -> !value.isEmpty());
    }

    public boolean flag(String name, boolean fallback) {
        return values().strictFlag(name, fallback);
    }

    public long requiredNumber(String name) {
        return number(name, required(name));
    }

    /** Returns the numbers of a list with commas; empty when the parameter is absent. */
    public List<Long> numbers(String name) {
        return list(name).stream().map(value -> number(name, value)).toList();
    }

    /** Returns the parts of a list with commas, each once. */
    public List<String> list(String name) {
        return CommaList.parse(text(name, ""));
    }

    /** Returns the namespace; the public one when none is named. */
    public Namespace namespace() {
        Optional<String> id = text("namespaceId").or(() -> text("tenant"));
        if (id.isPresent() && creates()) {
            check("namespaceId", id.get(), NAMESPACE_MAX, AllowedCharacters.WORD);
        }
        return Namespace.of(id.orElse(""));
    }

    /** Returns the service that {@code groupName} and {@code serviceName} name. */
    public ServiceName service() {
        String name = required("serviceName");
        String group = text("groupName", ServiceName.DEFAULT_GROUP);
        if (creates()) {
            check("groupName", group, GROUP_MAX, AllowedCharacters.PLAIN);
        }
        return new ServiceName(namespace(), group, name);
    }

    /** Returns the configuration that {@code dataId} and a parameter for the group name. */
    public ConfigKey config(String group) {
        return new ConfigKey(namespace(), required(group), required("dataId"));
    }

    /** Returns the address of an instance; its cluster is {@code DEFAULT} when none is named. */
    public Instance.Address address() {
        return new Instance.Address(
                required("ip"), port(), text("clusterName", Instance.DEFAULT_CLUSTER));
    }

    private int port() {
        String port = required("port");
        long number = port.matches("[0-9]{1,9}") ? Long.parseLong(port) : -1;
        if (number < 0 || number > PORT_MAX) {
            throw new FaultException(new Fault.Invalid("port", port, "0.." + PORT_MAX));
        }
        return (int) number;
    }

    /** Returns the page that {@code pageNo} and {@code pageSize} ask for. */
    public Page.Request page() {
        TrimmedParameters values = values();
        return Page.Request.of(values.integer("pageNo", 1), values.integer("pageSize", PAGE_SIZE));
    }

    /** Returns the origin of the request; a proxy may name the client's address. */
    public Caller caller() {
        String agent = call.header("Client-Version").or(() -> call.header("User-Agent")).orElse("");
        String app = text("app").or(() -> call.header("Client-AppName")).orElse("");
        return new Caller(ip(), agent, app, call.user());
    }

    /** Returns the client's address. */
    public String ip() {
        return IpAddressParser.clientAddress(
                call::header, call.remote().getAddress().getHostAddress());
    }

    private boolean creates() {
        return call.method().equals("POST");
    }

    private static void check(String name, String value, int max, AllowedCharacters allowed) {
        allowed.expected(value, max)
                .ifPresent(
                        expected -> {
                            throw new FaultException(new Fault.Invalid(name, value, expected));
                        });
    }

    private static long number(String name, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException _) {
            throw new FaultException(new Fault.Invalid(name, value, "a whole number"));
        }
    }
}
