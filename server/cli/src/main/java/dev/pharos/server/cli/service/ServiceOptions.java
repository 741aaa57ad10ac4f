package dev.pharos.server.cli.service;

import dev.pharos.server.cli.output.Words;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The argument and the options that name a service. */
final class ServiceOptions {
    @Parameters(index = "0", paramLabel = "SERVICE", description = "The name of the service.")
    private String name = "";

    @Option(
            names = "--group",
            defaultValue = "DEFAULT_GROUP",
            paramLabel = "NAME",
            description = "The group (default: DEFAULT_GROUP).")
    private String group = "";

    @Option(
            names = "--namespace",
            defaultValue = "public",
            paramLabel = "ID",
            description = "The namespace (default: public).")
    private String namespace = "";

    String name() {
        return name;
    }

    /** Returns the parameters that name the service in an HTTP request. */
    Map<String, String> parameters() {
        return Map.of("serviceName", name, "groupName", group, "namespaceId", namespace);
    }

    /** Returns the options that name the same group and namespace in another command. */
    String options() {
        return " --group " + Words.quoted(group) + " --namespace " + Words.quoted(namespace);
    }
}
