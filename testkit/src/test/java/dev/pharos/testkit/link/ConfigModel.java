package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.Cli;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Does what operators do with configurations, and knows what each side must have. */
final class ConfigModel implements AutoCloseable {
    static final String SECRET = "cipher-s";

    /** This configuration is never removed, so the link never sees a loss of all data. */
    private static final String MARKER = "marker";

    /** The configurations that people change. The last two are never removed. */
    private static final List<String> ORDINARY = List.of("u", "v", "w", "x", "y");

    private static final List<String> GRAYS = List.of("x" + Visitor.GRAY, "y" + Visitor.GRAY);
    private static final List<String> CHANGED =
            Stream.concat(ORDINARY.stream(), GRAYS.stream()).toList();

    /** All configurations and gray releases. See {@link Visitor#value} for their values. */
    static final List<String> ITEMS =
            Stream.concat(CHANGED.stream(), Stream.of(MARKER, SECRET)).toList();

    private final Move move;
    private final Map<String, String> contents = new HashMap<>();

    /** What people have done at the target, and the link must keep. A removal is an empty text. */
    private final Map<String, String> targetContents = new TreeMap<>();

    /** The configurations whose type, description and tags must be equal on both sides. */
    private final Set<String> equalDetails = new HashSet<>();

    /** The configurations of which the link knows that the target has no details of its own. */
    private final Set<String> agreedDetails = new HashSet<>(ORDINARY);

    ConfigModel(Move move) {
        this.move = move;
    }

    /** Notes the equal details. Call it after the link has compared all configurations. */
    void compared() {
        ORDINARY.stream()
                .filter(item -> contents.containsKey(item) && !targetContents.containsKey(item))
                .filter(item -> move.source().details(item).equals(move.target().details(item)))
                .forEach(agreedDetails::add);
    }

    /** A link that starts again does not know which side has changed the details. */
    void linkStarted() {
        agreedDetails.clear();
        equalDetails.clear();
    }

    void publishAll() {
        ORDINARY.forEach(this::publishAtSource);
        publishAtSource(MARKER);
    }

    void changeContent() {
        change(move.pick(ORDINARY));
    }

    void changeGray() {
        change(move.pick(GRAYS));
    }

    /** Publishes or removes an item at the source, or publishes it at the target. */
    private void change(String item) {
        int choice = move.random.nextInt(10);
        if ("".equals(targetContents.get(item))) {
            return; // The result would depend on which of the next changes the link sees.
        }
        if (choice < 2) {
            targetContents.put(item, newValue(item));
            publish(move.target(), item, targetContents.get(item));
        } else if (choice < 4 && !GRAYS.contains(item + Visitor.GRAY)) {
            contents.remove(item);
            publish(move.source(), item, "");
        } else {
            publishAtSource(item);
        }
    }

    /** Starts a gray release on the other side, without noting it in the model. */
    void startLateGray() {
        String item = move.pick(GRAYS);
        publish(move.there, item, newValue(item));
    }

    private String newValue(String item) {
        int first = move.random.nextInt(2);
        List<String> clients = Visitor.CLIENTS.subList(first, first + 1 + move.random.nextInt(2));
        return move.unique("v") + (GRAYS.contains(item) ? "@" + String.join(",", clients) : "");
    }

    private void publishAtSource(String item) {
        contents.put(item, newValue(item));
        publish(move.source(), item, contents.get(item));
        if (agreedDetails.contains(item)) {
            equalDetails.add(item);
        }
    }

    /**
     * Publishes a content with new details, or removes the configuration if the content is empty.
     */
    private void publish(Visitor side, String item, String content) {
        equalDetails.remove(item);
        if (side.equals(move.target())) {
            agreedDetails.remove(item);
        }
        if (content.isEmpty()) {
            move.log("remove %s %s", item, side);
            side.remove(item);
        } else if (GRAYS.contains(item)) {
            move.log("publish %s %s as %s", item, side, content);
            side.publishGray(item, content);
        } else {
            String[] details = {
                "type",
                move.pick(List.of("text", "yaml")),
                "desc",
                move.pick(List.of("d1", "d2")),
                "config_tags",
                move.pick(List.of("t1", "t1,t2"))
            };
            move.log("publish %s %s as %s with %s", item, side, content, List.of(details));
            side.ask(
                    "POST",
                    Visitor.CONFIGS,
                    side.config(item, Site.concat(details, "content", content)));
        }
    }

    void removeAtTarget() {
        String item = move.pick(List.of("u", "v", "w", GRAYS.getFirst()));
        if (contents.containsKey(item) && !targetContents.containsKey(item)) {
            move.settle();
            targetContents.put(item, "");
            publish(move.target(), item, "");
        }
    }

    /** Changes only the type, the description or the tags. */
    void changeDetails(Visitor side) {
        String item = move.pick(ORDINARY);
        move.settle();
        if (!expected(side, item).isEmpty()) {
            publish(side, item, expected(side, item));
        }
    }

    /** Stops the gray releases that only this side has. No command of a move can decide them. */
    void stopOwnGrays() {
        for (String item : GRAYS) {
            if (move.importsConfigs
                    && !contents.containsKey(item)
                    && targetContents.remove(item) != null) {
                publish(move.here, item, "");
            }
        }
    }

    /** Lets the source win for each item that it has, with its details. */
    void overwrite() {
        move.settle();
        for (String item : CHANGED) {
            String details = move.source().details(item);
            if (contents.containsKey(item)
                    && (targetContents.remove(item) != null
                            || !details.equals(move.target().details(item)))) {
                move.run("link", "overwrite", "old", move.judge.configName(item));
                move.eventually(
                        () ->
                                assertThat(move.target().details(item))
                                        .as(item + " after overwrite")
                                        .isEqualTo(details));
            }
        }
        move.settle();
    }

    /** Ends the conflicts by hand: the source gets the versions of the target. */
    void resolveConflicts() {
        targetContents.forEach((item, content) -> publish(move.source(), item, content));
        contents.putAll(targetContents);
        contents.values().removeIf(String::isEmpty);
        if (!targetContents.isEmpty()) {
            awaitWholePass(); // The link must see the equal contents before the next change.
        }
        targetContents.clear();
        move.settle();
    }

    /** Turns the direction. Nothing may be lost that a refusal has not listed before. */
    void turn() {
        boolean isSettled = move.random.nextBoolean();
        if (isSettled) {
            move.settle();
        }
        boolean isSafe = isSettled && move.judge.differences().isEmpty();
        String[] command = {
            "link", "change", "old", "--configurations", move.importsConfigs ? "to" : "from"
        };
        if (move.isCut()) {
            assertThat(move.run(command).status())
                    .as("the exit code without the other side")
                    .isNotZero();
            move.calm();
        }
        Cli.Result first = move.run(command);
        if (first.status() != 0) {
            assertThat(isSafe).as("nothing is at risk, but: " + first.text()).isFalse();
            assertThat(move.judge.status().text("configurations", ""))
                    .isEqualTo(move.importsConfigs ? "from" : "to");
            assertThat(move.run(Site.concat(command, "--force")).status()).isZero();
        }
        move.importsConfigs = !move.importsConfigs;
        linkStarted();
        awaitWholePass();
        for (String item : CHANGED) {
            String former = contents.getOrDefault(item, "");
            String source = move.source().value(item);
            String target = move.target().value(item);
            if (!former.isEmpty()
                    && !(first.status() != 0
                            && first.text().contains(move.judge.configName(item)))) {
                assertThat(target)
                        .as("%s at the former source, after: %s", item, first.text())
                        .isEqualTo(former);
            }
            assertThat(source)
                    .as(item + " at the new source")
                    .isEqualTo(targetContents.getOrDefault(item, source));
            contents.put(item, source);
            targetContents.remove(item);
            if (!source.equals(target)) {
                targetContents.put(item, target);
            }
        }
        resolveConflicts();
    }

    /** Stops the encryption while a secret exists. Only a confirmation may disclose the secret. */
    void stopEncryption() {
        move.pair.pharosOk("encryption", "start");
        String secret = move.unique("s");
        publish(move.here, SECRET, secret);
        awaitWholePass();
        move.eventually(move.judge::checkSync);
        Cli.Result result = move.run("encryption", "stop");
        awaitWholePass();
        assertThat(move.there.content(SECRET))
                .as("the secret there, after: " + result.text())
                .isEmpty();
        assertThat(result.status() == 0).as(result.text()).isEqualTo(move.importsConfigs);
        if (result.status() != 0) {
            assertThat(result.text()).contains("old", SECRET);
            assertThat(move.run("encryption", "stop", "--force").status()).isZero();
            move.eventually(() -> assertThat(move.there.content(SECRET)).isEqualTo(secret));
        }
        publish(move.here, SECRET, "");
        // After a turn of the direction, the link would no longer copy this removal.
        move.eventually(() -> assertThat(move.there.content(SECRET)).isEmpty());
    }

    /**
     * Waits until the link has copied two changes in turn. It has then seen all earlier changes.
     */
    private void awaitWholePass() {
        move.repair();
        for (int i = 0; i < 2; i++) {
            publishAtSource(MARKER);
            move.eventually(
                    () ->
                            assertThat(move.target().content(MARKER))
                                    .as(MARKER)
                                    .isEqualTo(contents.get(MARKER)));
        }
    }

    /** Requires that this side has a content that somebody has chosen for each configuration. */
    void checkNothingIsLost() {
        for (String item : ORDINARY) {
            assertThat(move.here.content(item))
                    .as(item + " after the move")
                    .isIn(expected(move.source(), item), expected(move.target(), item));
        }
    }

    /** Requires that each side gives its clients what operators intended. */
    void check() {
        for (String item : ITEMS) {
            for (Visitor side : List.of(move.here, move.there)) {
                assertThat(side.value(item))
                        .as("%s %s", item, side)
                        .isEqualTo(expected(side, item));
            }
            if (equalDetails.contains(item) && !targetContents.containsKey(item)) {
                assertThat(move.target().details(item))
                        .as("the copied details of " + item)
                        .isEqualTo(move.source().details(item));
            }
        }
    }

    private String expected(Visitor side, String item) {
        String content = contents.getOrDefault(item, "");
        return side.equals(move.source()) ? content : targetContents.getOrDefault(item, content);
    }

    /** Removes all configurations from the other side, which can be a server that keeps running. */
    @Override
    public void close() {
        ITEMS.reversed().forEach(move.there::remove);
    }
}
