package dev.pharos.testkit.life;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** One seed: a cluster begins, events happen to it, and the operator heals it after each event. */
record Life(Plan plan, Site site, Api api, Ledger ledger, Story story, Random random) {

    /** Lives the whole plan. The faults are in the story afterwards. */
    void live() {
        ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor();
        watch.scheduleWithFixedDelay(this::watchForDenials, 1, 1, TimeUnit.SECONDS);
        try {
            survive(plan.beginning().name(), plan.beginning()::happen);
            for (Event event : plan.events()) {
                if (site.machines().size() < 3) {
                    survive("GROW", Life::growToThree);
                }
                survive(event.name(), event::happen);
            }
        } catch (Story.Ended _) {
            // The story has the fault.
        } catch (RuntimeException failure) {
            story.fault(Fault.EVENT_FAILED, failure + " at " + failure.getStackTrace()[0]);
        } finally {
            watch.shutdownNow();
            watch.close();
        }
    }

    private void survive(String name, Consumer<Life> event) {
        tell("== " + name);
        event.accept(this);
        Health health = new Health(site, api, ledger);
        new Operator(site, api, story, health).heal();
        Optional<String> lost = health.missingWrites(0);
        if (lost.isPresent()) {
            throw story.end(Fault.LOST_WRITE, "of " + ledger.size() + " writes, " + lost.get());
        }
        ledger.settle();
        tell("healthy: " + site.machines() + " serve all " + ledger.size() + " writes");
    }

    private void watchForDenials() {
        for (Machine machine : site.machines()) {
            ledger.deniedBy(machine)
                    .ifPresent(
                            name ->
                                    story.fault(
                                            Fault.NOT_FOUND, machine + " answers 404 for " + name));
        }
    }

    private void growToThree() {
        site.resize(3);
        startInAnyOrder(site.replaceLostMachines());
    }

    void tell(String text) {
        story.tell(text);
    }

    /** Adds machines to the site, and returns them in a random order. */
    List<Machine> addMachines(int count) {
        return shuffled(Stream.generate(site::add).limit(count).toList());
    }

    /** Starts nodes in a random order. A node may start before the previous node answers. */
    void startInAnyOrder(List<Machine> machines) {
        List<Machine> order = shuffled(machines);
        tell("start " + order);
        for (Machine machine : order) {
            machine.start();
            if (random.nextBoolean()) {
                api.awaitAnswer(machine);
            }
        }
        order.forEach(api::awaitAnswer);
    }

    void closePort(List<Machine> machines, int port) {
        boolean refuses = random.nextBoolean();
        tell("port %d of %s %s packets".formatted(port, machines, refuses ? "refuses" : "drops"));
        machines.forEach(machine -> machine.closePort(port, refuses));
    }

    List<Machine> shuffled(List<Machine> machines) {
        List<Machine> order = new ArrayList<>(machines);
        Collections.shuffle(order, random);
        return order;
    }

    List<Machine> pick(int count) {
        return shuffled(site.machines()).subList(0, count);
    }

    List<Machine> others(List<Machine> machines) {
        return site.machines().stream().filter(one -> !machines.contains(one)).toList();
    }

    int majority() {
        return site.machines().size() / 2 + 1;
    }

    Machine leader() {
        return Awaitility.await("a leader")
                .pollInSameThread()
                .until(
                        () -> site.machines().stream().filter(api::leads).findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    void awaitFinding(Machine machine, String name) {
        Awaitility.await(name + " at " + machine)
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> api.get(machine, "/actuator/health").body().contains(name));
    }
}
