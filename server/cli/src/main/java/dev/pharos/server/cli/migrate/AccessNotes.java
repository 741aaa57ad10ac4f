package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.ArrayList;
import java.util.List;

/** Announces the requests that a Nacos may have served, but that a node refuses. */
final class AccessNotes {
    private AccessNotes() {}

    /** Returns one note for each kind of request that a node with these settings refuses. */
    static List<Phrase> of(Settings settings) {
        List<Phrase> notes = new ArrayList<>();

        if (settings.of(SettingKeys.AUTH_CLIENTS)) {
            notes.add(
                    new Phrase(
                            "all requests for configurations and services. Give each"
                                    + " application an account, and each script an API token"
                                    + " from `pharos token create`"));
        } else if (settings.of(SettingKeys.AUTH_ADMIN)) {
            notes.add(
                    new Phrase(
                            "searching, listing, exporting and importing"
                                    + " configurations, their history, and all administration."
                                    + " Give such scripts an API token from `pharos token"
                                    + " create`, or set nacos.core.auth.admin.enabled=false."
                                    + " Applications still need no login for services, or for a"
                                    + " configuration that they name"));
        }
        notes.add(
                new Phrase(
                        "callers outside the trusted networks, which are loopback"
                                + " and the private networks by default. To add a network, set"
                                + " pharos.auth.trusted-networks=default,NETWORK"));
        notes.add(
                new Phrase(
                        "web pages of other origins. List the origins that you"
                                + " trust in pharos.http.origins"));
        if (!settings.of(SettingKeys.IDENTITY_KEY).isBlank()
                && !settings.of(SettingKeys.SERVER_IDENTITY)) {
            notes.add(
                    new Phrase(
                            "tools that send only the server identity, because"
                                    + " nacos.core.auth.server.identity.* is ignored unless"
                                    + " pharos.auth.server-identity=true. Give these tools an"
                                    + " API token"));
        }
        return notes;
    }
}
