package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.link.Site.Listed;
import dev.pharos.testkit.remedy.PrintedRemedy;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Instances across a link. See {@link LinkedPair} for running these tests against another server.
 */
final class LinkInstancesTest {
    private LinkedPair pair;
    private Site here;
    private Site there;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        pair = new LinkedPair(folder);
        here = pair.here;
        there = pair.there;
    }

    @AfterEach
    void stop() {
        pair.close();
    }

    @Test
    void previewsWithoutChangingAnythingAndThenCopiesBothWays() {
        there.register("orders", 81, "blue", "weight", "3");
        there.publish("app.yaml", "a: 1");
        here.register("orders", 82, "green", "weight", "4");
        await().untilAsserted(
                        () ->
                                assertThat(pair.add())
                                        .contains(
                                                "from old to this cluster: 1 instance of 1 service,"
                                                        + " and 1 configuration",
                                                "from this cluster to old: 1 instance of 1 service,"
                                                        + " and 0 configurations",
                                                "new namespaces  " + here.namespace,
                                                "Nothing was changed"));
        assertThat(here.linkOk("status")).contains("this cluster has no link");
        assertThat(here.ports("orders")).containsExactly("82");
        assertThat(there.ports("orders")).containsExactly("81");

        pair.link();
        Listed old = new Listed(81, 3, true, true, "blue", "");
        Listed moved = new Listed(82, 4, true, true, "green", "");
        assertThat(here.instances("orders")).containsExactly(old.from("old"), moved);
        await().untilAsserted(
                        () ->
                                assertThat(there.instances("orders"))
                                        .containsExactly(old, moved.from("pharos")));
        assertThat(here.curl.ask("GET", "/v1/console/namespaces")).contains(here.namespace);
        here.awaitStatus(
                "1 copied from old, 1 copied to old",
                "1 service still has instances at old",
                "DEFAULT_GROUP@@orders");
        assertThat(here.curl.ask("GET", "/actuator/prometheus"))
                .contains("pharos_link_imported_instances{link=\"old\"} 1");

        assertThat(here.linkOk("remove", "old"))
                .contains("no longer find 1 instance at old")
                .doesNotContain("could not confirm");
        here.awaitPorts("orders", "82");
        there.awaitPorts("orders", "81");
        assertThat(here.content("app.yaml")).isEqualTo("a: 1");
        assertThat(here.curl.ask("GET", "/v3/console/ops/audit", "pageNo", "1", "pageSize", "20"))
                .contains("add-link name=old", "remove-link name=old");
    }

    @Test
    void copiesChangesOfMetadataHealthAndEnabledState() {
        pair.link();
        assumeFalse(
                here.link("status").text().contains("r-nacos"),
                "r-nacos does not list disabled instances");
        for (Site source : List.of(here, there)) {
            Site target = source.equals(here) ? there : here;
            String origin = source.equals(here) ? "pharos" : "old";
            source.register(origin, 81, "first");
            target.awaitPorts(origin, "81 from " + origin);
            source.register(origin, 81, "second");
            source.register(origin, 82, "sick", "healthy", "false");
            source.register(origin, 83, "off", "enabled", "false");
            await().untilAsserted(
                            () ->
                                    assertThat(target.instances(origin))
                                            .containsExactly(
                                                    new Listed(81, 1, true, true, "second", origin),
                                                    new Listed(82, 1, false, true, "sick", origin),
                                                    new Listed(83, 1, true, false, "off", origin)));
            source.instance("PUT", origin, 81, "enabled", "false", "weight", "2");
            await().untilAsserted(
                            () ->
                                    assertThat(target.instances(origin).getFirst())
                                            .extracting(
                                                    Listed::port, Listed::enabled, Listed::weight)
                                            .containsExactly(81, false, 2.0));
        }
    }

    @Test
    void copiesPersistentInstancesAndRemovesThemWithTheLink() throws IOException {
        try (ServerSocket provider = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress())) {
            int port = provider.getLocalPort();
            here.register("mine", port, "", "ephemeral", "false");
            there.register("theirs", port, "", "ephemeral", "false");
            pair.link();
            there.awaitPorts("mine", port + " from pharos");
            here.awaitPorts("theirs", port + " from old");
            here.linkOk("remove", "old");
            there.awaitPorts("mine");
            here.awaitPorts("theirs");
            assertThat(there.ports("theirs")).containsExactly(Integer.toString(port));
            there.deregister("theirs", port, "ephemeral", "false");
        }
    }

    @Test
    void listsAnApplicationThatMovesOnlyOnce() {
        there.register("orders", 81);
        pair.link();
        here.register("orders", 81);
        here.awaitStatus("0 copied from old, 0 copied to old");
        assertThat(List.of(here.ports("orders"), there.ports("orders")))
                .containsOnly(List.of("81"));

        there.deregister("orders", 81);
        there.awaitPorts("orders", "81 from pharos");

        there.register("orders", 81);
        there.awaitPorts("orders", "81");
        here.deregister("orders", 81);
        here.awaitPorts("orders", "81 from old");
        assertThat(there.ports("orders")).containsExactly("81");
    }

    @Test
    void replacesAnUnhealthyInstanceThatAnApplicationHasLeftBehind() {
        there.register("orders", 81, "", "healthy", "false");
        pair.link();
        here.register("orders", 81);
        there.awaitPorts("orders", "81 from pharos");
        here.deregister("orders", 81);
        await().untilAsserted(
                        () -> assertThat(there.ports("orders")).doesNotContain("81 from pharos"));
    }

    @Test
    void tellsAClientThatMovesWithoutARestartToRegister() {
        there.register("orders", 81);
        pair.link();
        assertThat(
                        here.curl.ask(
                                "PUT",
                                "/v1/ns/instance/beat",
                                "namespaceId",
                                here.namespace,
                                "serviceName",
                                "orders",
                                "ip",
                                "127.0.0.1",
                                "port",
                                "81"))
                .contains("20404");
    }

    @Test
    void exportsAnOriginalWhoseEditHasTheMarksOfACopy() {
        here.register("orders", 81);
        pair.link();
        here.instance(
                "PUT",
                "orders",
                81,
                "weight",
                "2",
                "metadata",
                "sourceClusterId=old,pharos.link=0");
        here.register("orders", 82);
        there.awaitPorts("orders", "81 from pharos", "82 from pharos");
        here.deregister("orders", 82);
        here.awaitPorts("orders", "81");
        there.awaitPorts("orders", "81 from pharos");
    }

    @Test
    void doesNotCopyTheCopiesOfNacosSync() {
        here.register("orders", 81);
        here.register("orders", 84);
        there.register("orders", 83);
        there.instance(
                "POST",
                "orders",
                81,
                "metadata",
                "{\"sourceClusterId\":\"sync\"," + Site.LONG_LIFE + "}");
        there.instance(
                "POST",
                "orders",
                82,
                "metadata",
                "{\"sync.instance.tag\":\"a@@1\"," + Site.LONG_LIFE + "}");
        there.awaitPorts("orders", "81 from sync", "82", "83");
        pair.link();
        here.awaitPorts("orders", "81", "83 from old", "84");
        there.awaitPorts("orders", "81 from sync", "82", "83", "84 from pharos");
        here.linkOk("remove", "old");
        there.awaitPorts("orders", "81 from sync", "82", "83");
    }

    @Test
    @RunsRemedy(FindingKind.LINK_UNREACHABLE)
    void keepsCopiesForTheGracePeriodWhileTheLineIsCut() {
        there.register("orders", 81);
        here.register("orders", 82);
        pair.link("--grace", "3600");
        pair.line.cut();
        here.awaitStatus(
                "old: the other side is unreachable",
                "not compared while the other side is unreachable",
                "1 copied instance, last confirmed by old");
        PrintedRemedy remedy = pair.awaitRemedy(FindingKind.LINK_UNREACHABLE);
        assertThat(remedy.attempt("link status").text()).contains("last confirmed by old");
        assertThat(here.ports("orders")).containsExactly("81 from old", "82");

        here.linkOk("change", "old", "--grace", "1");
        here.awaitPorts("orders", "82");
        pair.line.repair();
        here.awaitPorts("orders", "81 from old", "82");
        there.awaitPorts("orders", "81", "82 from pharos");

        remedy.awaitEnd();
        pair.line.cut();
        pair.awaitRemedy(FindingKind.LINK_UNREACHABLE).run("link change", there.address);
        remedy.awaitEnd();
    }

    @Test
    @RunsRemedy(FindingKind.LINK_EMPTY_LISTS)
    void keepsCopiesWhenMostListsBecomeEmptyAtOnce() {
        List<String> services = List.of("a", "b", "c", "d");
        services.forEach(service -> there.register(service, 81));
        pair.link("--grace", "3600");
        here.awaitStatus("4 copied from old");
        services.forEach(service -> there.deregister(service, 81));
        here.awaitStatus("old: not in sync", "4 copied instances, last confirmed by old");
        services.forEach(service -> here.awaitPorts(service, "81 from old"));
        PrintedRemedy remedy = pair.awaitRemedy(FindingKind.LINK_EMPTY_LISTS);

        remedy.run("link change");
        remedy.awaitEnd();
        services.forEach(service -> here.awaitPorts(service));
    }

    @Test
    void givesCopiesAsAFallbackOnlyWhileASideHasNoHealthyInstance() {
        there.register("orders", 81);
        here.register("orders", 82);
        pair.link("--fallback");
        assertThat(List.of(here.ports("orders"), there.ports("orders")))
                .containsExactly(List.of("82"), List.of("81"));
        here.register("orders", 82, "", "healthy", "false");
        here.awaitPorts("orders", "81 from old", "82");
        here.register("orders", 83);
        here.awaitPorts("orders", "82", "83");
        there.deregister("orders", 81);
        there.awaitPorts("orders", "82 from pharos", "83 from pharos");
    }

    @Test
    void copiesOnlyTheSelectedServicesInTheSelectedDirection() {
        for (String service : List.of("orders", "pay")) {
            there.register(service, 81);
            here.register(service, 82);
        }
        pair.link("--services", "ord*", "--instances", "from");
        here.awaitPorts("orders", "81 from old", "82");
        assertThat(List.of(here.ports("pay"), there.ports("orders")))
                .containsExactly(List.of("82"), List.of("81"));

        here.linkOk("change", "old", "--services", "DEFAULT_GROUP@@pay", "--instances", "both");
        here.awaitPorts("orders", "82");
        here.awaitPorts("pay", "81 from old", "82");
        there.awaitPorts("pay", "81", "82 from pharos");
    }
}
