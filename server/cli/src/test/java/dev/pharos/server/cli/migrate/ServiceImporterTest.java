package dev.pharos.server.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.cli.config.CliNode;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServiceImporterTest {
    @Test
    void namesAnInstanceWhoseWeightItCannotRegister(@TempDir Path folder) throws Exception {
        Settings open =
                Settings.standard()
                        .with(SettingKeys.AUTH_ADMIN, false)
                        .with(SettingKeys.AUTH_CONSOLE, false);
        try (RunningNode source = new RunningNode(open);
                CliNode target = new CliNode(folder)) {
            String instance = "/v1/ns/instance?serviceName=s&ephemeral=false&ip=127.0.0.1&port=";
            source.answer("POST", instance + 80, "");
            source.answer("POST", instance + 81, "");
            source.answer("PATCH", instance + 80, "weight=50000");

            CliNode.Result result =
                    target.as(
                            "admin",
                            "migrate import --only services,instances --nacos %",
                            "127.0.0.1:" + source.assembly().httpPort());

            assertThat(result.status()).isNotZero();
            assertThat(result.out())
                    .as(result.err())
                    .contains("NOT IMPORTED", "127.0.0.1:80", "weight: 50000");
            assertThat(target.running().answer("GET", instance + 81, "")).startsWith("200");
        }
    }
}
