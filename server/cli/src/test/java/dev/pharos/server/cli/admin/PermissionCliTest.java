package dev.pharos.server.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.cli.config.CliNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PermissionCliTest {
    @Test
    void grantsListsAndRevokes(@TempDir Path folder) throws Exception {
        try (CliNode node = CliNode.withLogins(folder)) {
            assertThat(node.as("admin", "permission grant r-guest shop rw").exits(2).err())
                    .contains("NAMESPACE:GROUP:*");
            node.as("ann", "permission grant r-guest :*:* rw").exits(2);
            node.as("admin", "permission grant r-guest :*:* rw").exits(0);

            assertThat(node.as("admin", "permission list").exits(0).out())
                    .contains("r-ann", "r-guest");
            assertThat(
                            node.as("admin", "permission list --role r-guest --json")
                                    .exits(0)
                                    .json()
                                    .objects("permissions"))
                    .extracting(one -> one.text("resource", ""))
                    .containsExactly(":*:*", "other:*:*");

            node.as("admin", "permission revoke r-guest public:*:* rw").exits(0);
            node.as("admin", "permission revoke r-guest public:*:* rw").exits(1);
        }
    }
}
