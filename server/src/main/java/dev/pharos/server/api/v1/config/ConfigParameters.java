package dev.pharos.server.api.v1.config;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.text.CommaList;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.api.shared.PublishCondition;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.PublishRequest;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;

/**
 * Parameters of v1 requests for configurations. Values are not trimmed, and several values of one
 * name are joined with commas, as the web framework of Nacos does (golden
 * 24-config-v1-bad-input/dup-param).
 */
record ConfigParameters(HttpCall call) {
    /** Parameter with which {@code pharos migrate import} stores what a Nacos has. */
    private static final String ACCEPTS_BLANK = "acceptsBlank";

    Optional<String> text(String name) {
        List<String> values = call.parameters(name);
        return values.isEmpty() ? Optional.empty() : Optional.of(String.join(",", values));
    }

    String required(String name) {
        return text(name)
                .orElseThrow(() -> new FaultException(new Fault.Invalid(name, "", "a value")));
    }

    boolean says(String name, String value) {
        return text(name).filter(value::equals).isPresent();
    }

    long requiredNumber(String name) {
        return number(name, required(name));
    }

    private int requiredInteger(String name) {
        required(name);
        return integer(name)
                .orElseThrow(
                        () -> new FaultException(new Fault.Invalid(name, "", "a whole number")));
    }

    long number(String name, long fallback) {
        return text(name).map(value -> number(name, value)).orElse(fallback);
    }

    ConfigKey key() {
        String dataId = required("dataId");
        return new ConfigKey(namespace(), required("group"), dataId);
    }

    Namespace namespace() {
        return Namespace.of(text("tenant").orElse(""));
    }

    Page.Request page() {
        return Page.Request.of(requiredInteger("pageNo"), requiredInteger("pageSize"));
    }

    /** Returns an optional whole number. */
    Optional<Integer> integer(String name) {
        return text(name)
                .filter(value -> !value.isBlank())
                .map(
                        value -> {
                            long number = number(name, value.strip());
                            if (number != (int) number) {
                                throw new FaultException(
                                        new Fault.Invalid(name, value, "at most ten digits"));
                            }
                            return (int) number;
                        });
    }

    List<String> list(String name) {
        return text(name).map(CommaList::parse).orElse(List.of());
    }

    String ip() {
        return IpAddressParser.clientAddress(
                call::header, call.remote().getAddress().getHostAddress());
    }

    Caller caller() {
        String agent = call.header("Client-Version").or(() -> call.header("User-Agent")).orElse("");
        return new Caller(ip(), agent, call.header("Client-AppName").orElse(""), call.user());
    }

    ConfigReader reader() {
        Optional<String> tag = text("tag").filter(text -> !text.isBlank());
        return new ConfigReader(ip(), tag.or(() -> call.header("Vipserver-Tag")), tag.isPresent());
    }

    PublishRequest request() {
        ConfigKey key = key();
        return new PublishRequest(
                key,
                required("content"),
                text("type").orElse(""),
                text("encryptedDataKey").orElse(""),
                metadata(),
                gray(),
                PublishCondition.of(call),
                text("src_user").orElse(""),
                says(ACCEPTS_BLANK, "true"));
    }

    private ConfigMetadata metadata() {
        return new ConfigMetadata(
                text("appName"),
                text("config_tags").map(CommaList::parse),
                text("desc"),
                text("use"),
                text("effect"),
                text("schema"));
    }

    private Optional<GrayRelease.Rule> gray() {
        Optional<GrayRelease.Rule> beta =
                call.header("betaIps")
                        .filter(ips -> !ips.isBlank())
                        .map(GrayRelease.AddressRule::new);
        return beta.or(
                () -> text("tag").filter(text -> !text.isBlank()).map(GrayRelease.TagRule::new));
    }

    static long number(String name, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException _) {
            throw new FaultException(new Fault.Invalid(name, value, "a whole number"));
        }
    }
}
