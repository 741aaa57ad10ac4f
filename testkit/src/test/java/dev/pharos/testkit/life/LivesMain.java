package dev.pharos.testkit.life;

import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Lives several seeds at once. It runs in the outer namespace that {@link Lives} makes, because a
 * JVM reaches only the networks of its own namespace.
 *
 * <p>The arguments are the folder, the number of lives at once, the number of events in a life, the
 * seeds with commas between them, and the words of the JVM command for the release.
 */
final class LivesMain {
    private final Path folder;
    private final List<String> java;
    private final Optional<MariaDb> database;

    private LivesMain(Path folder, List<String> java, Optional<MariaDb> database) {
        this.folder = folder;
        this.java = java;
        this.database = database;
    }

    public static void main(String[] arguments) {
        Thread.ofPlatform().daemon().start(LivesMain::endWithParent);
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
        Path folder = Path.of(arguments[0]);
        List<Plan> plans =
                Stream.of(arguments[3].split(",", -1))
                        .map(seed -> Plan.of(Long.parseLong(seed), Integer.parseInt(arguments[2])))
                        .toList();
        // Only the machines of this run can reach the addresses of this namespace.
        Optional<MariaDb> database =
                plans.stream()
                        .filter(Plan::hasDatabase)
                        .findAny()
                        .map(
                                _ ->
                                        MariaDb.start(
                                                folder.resolve("database"),
                                                "--bind-address=0.0.0.0",
                                                "--max-connections=1000"));
        LivesMain lives = new LivesMain(folder, Stream.of(arguments).skip(4).toList(), database);
        try (ExecutorService threads =
                Executors.newFixedThreadPool(Integer.parseInt(arguments[1]))) {
            IntStream.range(0, plans.size())
                    .forEach(
                            number -> threads.execute(() -> lives.live(plans.get(number), number)));
        }
        System.exit(0);
    }

    /** The input ends when the JVM of the tests ends. The namespaces then end with this JVM. */
    private static void endWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // The parent is gone in this case too.
        }
        System.exit(1);
    }

    private void live(Plan plan, int number) {
        long began = System.nanoTime();
        Path home = Lives.folderOf(folder, plan.seed());
        Story story = new Story(home.resolve(Lives.STORY));
        story.tell("seed " + plan.seed() + ": " + plan);
        try (Lan lan = new Lan(number);
                Api api = new Api();
                Site site = new Site(plan, home, lan, java, storeSettings(plan, lan))) {
            Random random = new Random(new SplittableRandom(~plan.seed()).nextLong());
            new Life(plan, site, api, new Ledger(api), story, random).live();
        }
        System.out.printf(
                "seed %d: %s in %d s (%s)%n",
                plan.seed(),
                story.faults().isEmpty() ? "passed" : "FAILED " + story.faults(),
                Duration.ofNanos(System.nanoTime() - began).toSeconds(),
                plan);
    }

    private List<String> storeSettings(Plan plan, Lan lan) {
        if (!plan.hasDatabase()) {
            return List.of();
        }
        MariaDb server = database.orElseThrow();
        String name = "seed" + plan.seed();
        server.recreate(name);
        server.runFile(name, Path.of("..", "conf", "mysql-schema.sql"));
        String url = server.url(name).replace("127.0.0.1", lan.testAddress());
        List<String> settings = new ArrayList<>(NacosDatabase.settings(url, DatabaseServer.USER));
        settings.add("spring.sql.init.platform=mysql");
        return settings;
    }
}
