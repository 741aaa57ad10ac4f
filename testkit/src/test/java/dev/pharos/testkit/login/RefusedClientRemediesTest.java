package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.remedy.PrintedRemedy;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies for refused clients. */
final class RefusedClientRemediesTest {

    @Test
    @RunsRemedy({FindingKind.ACCOUNTS_MISSING, FindingKind.CLIENTS_REFUSED})
    void aClientWorksAgainWhenItsAccountIsBack(@TempDir Path folder) throws Exception {
        try (LoginSite site = LoginSite.start(folder, Map.of("nacos.core.auth.enabled", "true"))) {
            Supplier<Integer> read =
                    () ->
                            site.curl
                                    .tryRead(
                                            "G",
                                            "a",
                                            "username",
                                            "shop",
                                            "password",
                                            "old-password")
                                    .statusCode();
            assertThat(read.get()).isEqualTo(403);
            PrintedRemedy missing = PrintedRemedy.await(FindingKind.ACCOUNTS_MISSING, site.data);
            PrintedRemedy refused = PrintedRemedy.await(FindingKind.CLIENTS_REFUSED, site.data);
            assertThat(refused.attempt("login-report").text())
                    .contains("the account shop does not exist");

            Path password = Files.writeString(folder.resolve("password"), "old-password\n");
            String add =
                    missing.command("user add").replace("NAME", "shop").replace("ROLE", "apps");
            String created = site.cliAsOperator("token create op --role ROLE_ADMIN").text();
            List<String> loggedIn =
                    List.of(
                            "env",
                            "PHAROS_USER=op",
                            "PHAROS_PASSWORD=" + created.substring(created.lastIndexOf(' ') + 1),
                            "sh",
                            "-c",
                            "exec \"$@\" <\"$0\"",
                            password.toString());
            String line = add.substring("pharos ".length()) + " --server " + site.node.address();
            Cli.Result added = Cli.runAsProcess(loggedIn, line.split(" ", -1));
            assertThat(added.status()).as(added.text()).isZero();
            missing.run("permission grant", "apps", "public:*:*", "r");
            missing.run("config recover");
            missing.awaitEnd();
            assertThat(read.get()).isEqualTo(404);

            refused.run("login-report --clear");
            refused.awaitEnd();
        }
    }
}
