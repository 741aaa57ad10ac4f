package dev.pharos.server.api.node;

import dev.pharos.core.config.Capacity;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.NacosVersion;
import java.time.Duration;

/**
 * The mode, login settings and limits of this node. Consoles use them to decide what to show.
 *
 * <p>The format is the same as in Nacos.
 *
 * @param version the Nacos version that this node reports
 * @param contentMax the maximum size of a configuration, in bytes
 * @param historyRetention the age at which rows of the configuration history are removed
 * @param servesAi whether the node serves MCP servers, agents, skills and prompts
 */
public record ServerState(
        NacosVersion version,
        boolean isStandalone,
        int httpPort,
        Login login,
        long contentMax,
        Duration historyRetention,
        boolean servesAi) {
    /**
     * The login settings of this node.
     *
     * @param isRequired whether clients need a login
     * @param system the kind of login: {@code nacos}, {@code ldap} or {@code oidc}
     * @param hasPage whether a console shows its login page
     * @param awaitsFirstAdmin whether the console should ask the user to create the first
     *     administrator
     * @param isUnused whether the first administrator was created automatically and nobody has
     *     logged in since then
     */
    public record Login(
            boolean isRequired,
            String system,
            boolean hasPage,
            boolean awaitsFirstAdmin,
            boolean isUnused) {}

    /**
     * Writes all JSON fields. Fields for features that Pharos does not have get Nacos' defaults.
     */
    public void write(JsonWriter json) {
        String mode = isStandalone ? "standalone" : "cluster";
        json.text("version", version.number()).text("startup_mode", mode);
        if (version == NacosVersion.V2) {
            json.text("standalone_mode", mode);
        }
        json.text("server_port", Integer.toString(httpPort))
                .text("datasource_platform", "")
                .text("auth_enabled", Boolean.toString(login.isRequired()))
                .text("auth_system_type", login.system())
                .text("auth_admin_request", Boolean.toString(login.awaitsFirstAdmin()))
                .text("login_page_enabled", Boolean.toString(login.hasPage()))
                .text("console_ui_enabled", "true")
                .text("plugin_datasource_log_enabled", "false")
                .text("maxContent", Long.toString(contentMax))
                .text("config_retention_days", Long.toString(historyRetention.toDays()))
                .text("defaultClusterQuota", "100000")
                .text("defaultGroupQuota", Integer.toString(Capacity.STANDARD.quota()))
                .text("defaultMaxSize", Integer.toString(Capacity.STANDARD.contentMax()))
                .text("defaultMaxAggrCount", Integer.toString(Capacity.STANDARD.aggregatesMax()))
                .text("defaultMaxAggrSize", Integer.toString(Capacity.STANDARD.aggregateMax()))
                .text("isManageCapacity", "true")
                .text("isCapacityLimitCheck", "false")
                .text("isHealthCheck", "true")
                .text("maxHealthCheckFailCount", "12")
                .text("notifyConnectTimeout", "100")
                .text("notifySocketTimeout", "200")
                .nullMember("function_mode");
        if (!servesAi) {
            json.text("ai_enabled", "false");
        }
        if (login.isUnused()) { // Nacos does not have this field.
            json.text("auth_unused", "true");
        }
    }
}
