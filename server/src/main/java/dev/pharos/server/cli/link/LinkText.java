package dev.pharos.server.cli.link;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints the status and the preview of a link for people. */
record LinkText(OutputFormat format, String link) {
    private static final int NAMES_MAX = 10;
    private static final int PROBLEMS_MAX = 20;
    private static final JsonObject EMPTY = new JsonObject(Map.of());

    void status(JsonObject status) {
        String state = status.text("state", "");
        format.line(
                link
                        + ": "
                        + switch (state) {
                            case "in-sync" -> "in sync";
                            case "not-in-sync" -> "not in sync";
                            case "syncing" -> "still copying";
                            case "unreachable" ->
                                    "the other side is unreachable: " + status.text("failure", "");
                            default -> "the status is unknown: " + status.text("failure", "");
                        });
        if (state.equals("unknown")) {
            return;
        }
        row(
                "other side",
                status.text("server", "").isEmpty()
                        ? String.join(", ", status.texts("to"))
                        : status.text("server", ""));
        row("runs on node", status.text("node", ""));
        if (!status.texts("namespaces").isEmpty()) {
            row("namespaces", String.join(", ", status.texts("namespaces")));
        }
        if (!status.texts("services").isEmpty()) {
            row("services", String.join(", ", status.texts("services")));
        }
        row(
                "instances",
                status.number("importedInstances", 0)
                        + " copied from "
                        + link
                        + ", "
                        + status.number("exportedInstances", 0)
                        + " copied to "
                        + link
                        + " ("
                        + direction(status.text("instances", ""))
                        + (status.flag("fallback", false) ? ", only as a fallback)" : ")"));
        row(
                "configurations",
                status.flag("sharesDatabase", false)
                        ? "both sides use one database, so the link copies no configurations"
                        : status.number("equalConfigurations", 0)
                                + " equal on both sides ("
                                + direction(status.text("configurations", ""))
                                + ")");
        JsonObject stale = part(status, "stale");
        if (stale.number("instances", 0) > 0) {
            row(
                    "unconfirmed",
                    Words.count(stale.number("instances", 0), "copied instance")
                            + ", last confirmed by "
                            + link
                            + " "
                            + stale.number("ageSeconds", 0)
                            + " s ago; removal in "
                            + stale.number("leftSeconds", 0)
                            + " s");
        }
        problems(status, "not in sync");
        if (state.endsWith("in-sync")) {
            usage(status);
        }
    }

    private String direction(String word) {
        return switch (word) {
            case "both" -> "copying both ways";
            case "none" -> "copying is off";
            default -> "copying " + word + " " + link;
        };
    }

    private void usage(JsonObject status) {
        format.line("");
        if (status.flag("moveFinished", false)) {
            boolean isLimited =
                    !status.texts("namespaces").isEmpty() || !status.texts("services").isEmpty();
            format.line(
                    "No instance and no client uses "
                            + link
                            + (isLimited ? " for the selected namespaces and services" : "")
                            + ". If you are moving away from "
                            + link
                            + ", the move is finished: pharos link remove "
                            + link);
            return;
        }
        JsonObject services = part(status, "servicesThere");
        long count = services.number("count", 0);
        JsonObject clients = part(status, "clientsThere");
        long listening = clients.number("count", 0);
        boolean isComplete = clients.number("checked", 0) == clients.number("total", -1);
        format.line(
                Words.count(count, "service")
                        + " still "
                        + (count == 1 ? "has" : "have")
                        + " instances at "
                        + link
                        + "; "
                        + (isComplete ? "" : "at least ")
                        + Words.count(listening, "client")
                        + " still "
                        + (listening == 1 ? "listens" : "listen")
                        + " there");
        names("services", services);
        names("clients", clients);
        if (!clients.text("failure", "").isEmpty()) {
            format.line(link + " has not revealed all its clients: " + clients.text("failure", ""));
        } else if (!status.has("clientsThere")) {
            format.line(
                    "The link has not searched for clients yet. Run this command again when the"
                            + " link is in sync.");
        } else if (!isComplete) {
            format.line(
                    "The search for clients has checked "
                            + clients.number("checked", 0)
                            + " of "
                            + clients.number("total", 0)
                            + " services and configurations. It continues; run this command"
                            + " again.");
        }
    }

    void preview(JsonObject preview) {
        format.line(link + " is " + preview.text("server", ""));
        flow("from " + link + " to this cluster", part(preview, "from"));
        flow("from this cluster to " + link, part(preview, "to"));
        format.line("");
        format.line(
                "Configurations that are already equal on both sides: "
                        + preview.number("equalConfigurations", 0));
        if (preview.flag("mayShareDatabase", false)) {
            format.line(
                    "Both sides may use one database. The link checks this when it starts, and then"
                            + " copies no configurations.");
        }
        problems(preview, "would not be copied");
        format.line("");
        format.line(
                "Either server can still refuse some instances or configurations, for example"
                        + " because of long metadata. pharos link status then names them.");
        format.line("Nothing was changed. To start the link, repeat the command with --apply.");
    }

    private void flow(String direction, JsonObject flow) {
        JsonObject services = part(flow, "services");
        JsonObject configs = part(flow, "configurations");
        format.line("");
        format.line(
                "The link would copy "
                        + direction
                        + ": "
                        + Words.count(flow.number("instances", 0), "instance")
                        + " of "
                        + Words.count(services.number("count", 0), "service")
                        + ", and "
                        + Words.count(configs.number("count", 0), "configuration"));
        names("new namespaces", part(flow, "namespaces"));
        names("services", services);
        names("configurations", configs);
    }

    /** Prints the problems, grouped by their reason. */
    private void problems(JsonObject owner, String title) {
        Map<String, List<JsonObject>> byReason =
                owner.objects("problems").stream()
                        .collect(
                                Collectors.groupingBy(
                                        one -> one.text("reason", ""),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        long listed = 0;
        for (var group : byReason.entrySet().stream().limit(PROBLEMS_MAX).toList()) {
            boolean needsAction = group.getValue().getFirst().flag("needsAction", true);
            format.line("");
            format.line((needsAction ? title : "not copied") + ", because " + group.getKey() + ":");
            int shown = Math.min(group.getValue().size(), needsAction ? PROBLEMS_MAX : NAMES_MAX);
            group.getValue()
                    .subList(0, shown)
                    .forEach(one -> format.line("  " + one.text("item", "")));
            if (!needsAction && shown < group.getValue().size()) {
                format.line("  and more");
            }
            listed += needsAction ? shown : 0;
        }
        if (listed < owner.number("problemCount", 0)) {
            format.line("");
            format.line(
                    owner.number("problemCount", 0)
                            - listed
                            + " more problems are not shown. --json lists the first 200.");
        }
    }

    private void names(String label, JsonObject names) {
        List<String> first = names.texts("names").stream().limit(NAMES_MAX).toList();
        long more = names.number("count", 0) - first.size();
        if (!first.isEmpty()) {
            row(label, String.join(", ", first) + (more > 0 ? " and " + more + " more" : ""));
        }
    }

    private void row(String label, String text) {
        format.line("  %-16s%s".formatted(label, text));
    }

    static JsonObject part(JsonObject owner, String name) {
        return owner.object(name).orElse(EMPTY);
    }
}
