package dev.pharos.server.cli.link;

import dev.pharos.core.model.Language;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.cli.options.CredentialFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe a link. */
final class LinkOptions {

    @Option(
            names = "--to",
            paramLabel = "ADDRESSES",
            description =
                    "The nodes of the other side, separated by commas. Each is HOST:PORT, or a URL"
                            + " such as https://HOST:PORT/nacos.")
    private @Nullable String to;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Log in to the other side as this user. Use '' for no login.")
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description =
                    "A file with the password for --user. Without this option, the command asks for"
                            + " the password.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--trust",
            paramLabel = "FILE",
            description = "A PEM file with the certificate authority of the other side, for TLS.")
    private @Nullable Path trust;

    @Option(
            names = "--grpc-tls",
            negatable = true,
            description = "Use TLS for the gRPC port of the other side.")
    private @Nullable Boolean grpcTls;

    @Option(
            names = "--grpc-offset",
            paramLabel = "NUMBER",
            description = "The gRPC port of the other side minus its HTTP port (default: 1000).")
    private @Nullable Integer grpcOffset;

    @Option(
            names = "--protocol",
            paramLabel = "PROTOCOL",
            description =
                    "auto (default) uses gRPC if the other side has it. http uses only HTTP, which"
                            + " is slower.")
    private @Nullable String protocol;

    @Option(
            names = "--namespaces",
            paramLabel = "LIST",
            description =
                    "Copy only these namespaces, given by their ids. An empty list means all"
                            + " namespaces.")
    private @Nullable String namespaces;

    @Option(
            names = "--services",
            paramLabel = "LIST",
            description =
                    "Copy only the services that match these patterns, such as 'orders*,PAY@@*'. An"
                            + " empty list means all services.")
    private @Nullable String services;

    @Option(
            names = "--instances",
            paramLabel = "DIRECTION",
            description =
                    "Copy instances both ways (both, the default), from the other side (from), to"
                            + " the other side (to), or not at all (none).")
    private @Nullable String instances;

    @Option(
            names = "--configurations",
            paramLabel = "DIRECTION",
            description =
                    "Copy configurations from the other side (from, the default), to the other side"
                            + " (to), or not at all (none).")
    private @Nullable String configurations;

    @Option(
            names = "--fallback",
            negatable = true,
            description =
                    "Give a side the copies of a service only while that side has no healthy"
                            + " instance of the service.")
    private @Nullable Boolean fallback;

    @Option(
            names = "--grace",
            paramLabel = "SECONDS",
            description =
                    "How long copied instances stay while the other side is unreachable or suddenly"
                            + " empty (default: 180).")
    private @Nullable Integer grace;

    @Option(
            names = "--local-user",
            paramLabel = "NAME",
            description =
                    "Write configurations to this cluster as this user. For a protected namespace,"
                            + " the user needs an exempt role.")
    private @Nullable String localUser;

    @Option(
            names = "--send-secrets",
            negatable = true,
            description =
                    "Also send the configurations that this cluster stores encrypted. The other"
                            + " side may store them unencrypted.")
    private @Nullable Boolean sendSecrets;

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description =
                    "The name that the copies on the other side show as their origin (default:"
                            + " pharos).")
    private @Nullable String site;

    /** Returns the request parameters for the options that the user has given. */
    Map<String, String> form(String name, Language language) throws IOException {
        Map<String, String> form = new TreeMap<>(Map.of("name", name));
        Forms.putIfGiven(form, "to", to);
        Forms.putIfGiven(form, "user", user);
        Forms.putIfGiven(form, "linkPassword", password(language));
        Forms.putIfGiven(
                form, "trust", trust == null ? null : CredentialFiles.read("--trust", trust));
        Forms.putIfGiven(form, "grpcTls", grpcTls);
        Forms.putIfGiven(form, "grpcOffset", grpcOffset);
        Forms.putIfGiven(form, "protocol", protocol);
        Forms.putIfGiven(form, "namespaces", namespaces);
        Forms.putIfGiven(form, "services", services);
        Forms.putIfGiven(form, "instances", instances);
        Forms.putIfGiven(form, "configurations", configurations);
        Forms.putIfGiven(form, "fallback", fallback);
        Forms.putIfGiven(form, "graceSeconds", grace);
        Forms.putIfGiven(form, "localUser", localUser);
        Forms.putIfGiven(form, "sendSecrets", sendSecrets);
        Forms.putIfGiven(form, "site", site);
        return form;
    }

    private @Nullable String password(Language language) throws IOException {
        String name = Objects.requireNonNullElse(user, "");
        return passwordFile == null && name.isEmpty()
                ? null
                : CredentialFiles.password(name, Optional.ofNullable(passwordFile), language);
    }
}
