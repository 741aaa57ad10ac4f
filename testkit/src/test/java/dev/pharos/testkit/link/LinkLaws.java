package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.cluster.Repetitions;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.link.Site.Listed;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Makes random changes on both sides of a link, cuts the line and restarts the servers. Afterwards
 * both sides must agree, and must still have everything that their own clients have written. See
 * {@link LinkedPair} for running this test against another server.
 */
final class LinkLaws {
    private static final List<String> SERVICES = List.of("a", "b", "c", "d");
    private static final List<String> CONFIGS = List.of("u", "v", "w", "x", "y");

    @TempDir private Path folder;
    private final long seed = Long.getLong("seed", 46);
    private final Random random = new Random(seed);

    /** The instances that clients have registered on each side, by service and port. */
    private final Map<Site, Map<String, Map<Integer, Listed>>> registered = new HashMap<>();

    private final Map<String, String> sourceContents = new HashMap<>();

    /** The contents that somebody has published on the following side. The link must keep them. */
    private final Map<String, String> followerContents = new HashMap<>();

    /** The side that has last changed each instance since both sides agreed. */
    private final Map<String, Site> unsettled = new HashMap<>();

    /**
     * Whether the link registers single instances over HTTP. That API has no compare-and-set, so
     * the link can replace an instance that registers the same address in the same millisecond.
     */
    private boolean writesSingly;

    /**
     * Whether the two sides use different ports. r-nacos gives an instance the metadata of earlier
     * instances at its address.
     */
    private boolean separatesPorts;

    private int changes;
    private boolean importsConfigs = true;

    @ParameterizedTest
    @ValueSource(strings = {"auto", "http"})
    void bothSidesAgreeAfterRandomChangesCutsAndRestarts(String protocol) throws Exception {
        assumeTrue(protocol.equals("auto") || LinkedPair.isOtherPharos());
        run(protocol, Map.of());
    }

    @Test
    void bothSidesAgreeWhenThisSideUsesADatabase() throws Exception {
        try (MariaDb server = MariaDb.start(folder.resolve("database"))) {
            NacosDatabase.create(server);
            run("auto", LinkedPair.settingsOf(server));
        }
    }

    private void run(String protocol, Map<String, String> settings) throws Exception {
        try (LinkedPair pair = new LinkedPair(folder, settings)) {
            // This configuration is never removed, so the link never takes removals for a loss of
            // all data.
            pair.there.publish("stable", "stable");
            pair.link("--protocol", protocol, "--grace", "1");
            String status = pair.here.link("status").text();
            writesSingly = protocol.equals("http") || status.contains("Nacos 1.");
            separatesPorts = status.contains("r-nacos");
            for (int round = 0;
                    round < Integer.getInteger("rounds", Repetitions.of(2, 30));
                    round++) {
                for (int step = 0; step < 60; step++) {
                    step(pair);
                }
                settle(pair);
                resolveConflicts(pair);
                importsConfigs = !importsConfigs;
                pair.here.linkOk(
                        "change", "old", "--configurations", importsConfigs ? "from" : "to");
            }
        }
    }

    private void step(LinkedPair pair) throws Exception {
        Site site = random.nextBoolean() ? pair.here : pair.there;
        int choice = random.nextInt(100);
        if (choice < 60) {
            changeInstance(pair, site);
        } else if (choice < 85) {
            changeConfig(pair);
        } else if (choice < 88) {
            pair.line.cut();
        } else if (choice < 94) {
            pair.line.repair();
        } else if (choice < 96) {
            restart(pair, site);
        } else {
            settle(pair);
        }
    }

    private Map<Integer, Listed> instances(Site site, String service) {
        return registered
                .computeIfAbsent(site, _ -> new HashMap<>())
                .computeIfAbsent(service, _ -> new TreeMap<>());
    }

    /**
     * Registers or deregisters one of a few ports, so that both sides often have the same address.
     */
    private void changeInstance(LinkedPair pair, Site site) {
        String service = SERVICES.get(random.nextInt(SERVICES.size()));
        int port = 81 + random.nextInt(4) + (separatesPorts && site.equals(pair.here) ? 10 : 0);
        if (writesSingly && !unsettled.computeIfAbsent(service + port, _ -> site).equals(site)) {
            return;
        }
        Map<Integer, Listed> known = instances(site, service);
        if (known.remove(port) != null) {
            site.deregister(service, port);
        }
        if (random.nextInt(3) > 0) {
            Listed instance =
                    new Listed(port, 2 + random.nextInt(8), true, true, "n" + changes++, "");
            known.put(port, instance);
            register(site, service, instance);
        }
    }

    private static void register(Site site, String service, Listed instance) {
        site.register(
                service,
                instance.port(),
                instance.note(),
                "weight",
                Double.toString(instance.weight()));
    }

    private void changeConfig(LinkedPair pair) {
        String dataId = CONFIGS.get(random.nextInt(CONFIGS.size()));
        String content = "v" + changes++;
        int choice = random.nextInt(10);
        if (choice == 0) {
            follower(pair).publish(dataId, content);
            followerContents.put(dataId, content);
        } else if (choice < 3) {
            source(pair).remove(dataId);
            sourceContents.remove(dataId);
        } else {
            source(pair).publish(dataId, content);
            sourceContents.put(dataId, content);
        }
    }

    /** Restarts a server. Its clients then register again. */
    private void restart(LinkedPair pair, Site site) throws Exception {
        if (writesSingly) {
            pair.line.cut();
        }
        if (site.equals(pair.here)) {
            pair.restartHere();
        } else if (LinkedPair.isOtherPharos()) {
            pair.restartThere();
        }
        SERVICES.forEach(
                service ->
                        instances(site, service)
                                .values()
                                .forEach(one -> register(site, service, one)));
        if (writesSingly) {
            settle(pair);
        }
    }

    /** Repairs the line, and waits until both sides agree. */
    private void settle(LinkedPair pair) {
        pair.line.repair();
        await("seed " + seed + ", change " + changes).untilAsserted(() -> assertAgreement(pair));
        unsettled.clear();
    }

    private Site source(LinkedPair pair) {
        return importsConfigs ? pair.there : pair.here;
    }

    private Site follower(LinkedPair pair) {
        return importsConfigs ? pair.here : pair.there;
    }

    private void assertAgreement(LinkedPair pair) {
        for (String service : SERVICES) {
            assertThat(pair.here.instances(service))
                    .as(service + " here")
                    .isEqualTo(expected(service, pair.here, pair.there, "old"));
            assertThat(pair.there.instances(service))
                    .as(service + " there")
                    .isEqualTo(expected(service, pair.there, pair.here, "pharos"));
        }
        String status = pair.here.link("status").text();
        assertThat(status).containsPattern("old: (not )?in sync");
        for (String dataId : CONFIGS) {
            String content = sourceContents.getOrDefault(dataId, "");
            assertThat(source(pair).content(dataId))
                    .as(dataId + " at the source")
                    .isEqualTo(content);
            assertThat(follower(pair).content(dataId))
                    .as(dataId + " at the follower")
                    .isEqualTo(followerContents.getOrDefault(dataId, content));
            assertThat(status.contains("DEFAULT_GROUP/" + dataId))
                    .as(dataId + " is named in " + status)
                    .isEqualTo(followerContents.containsKey(dataId));
        }
    }

    private List<Listed> expected(String service, Site site, Site other, String origin) {
        Map<Integer, Listed> all = new TreeMap<>(instances(site, service));
        instances(other, service)
                .forEach((port, original) -> all.putIfAbsent(port, original.from(origin)));
        return List.copyOf(all.values());
    }

    /** Publishes the follower's versions at the source, as an operator would. */
    private void resolveConflicts(LinkedPair pair) {
        followerContents.forEach(source(pair)::publish);
        sourceContents.putAll(followerContents);
        followerContents.clear();
        settle(pair);
    }
}
