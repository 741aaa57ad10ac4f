package dev.pharos.server.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;

/**
 * Counts the keys, values and collections of a YAML text without loading it. An alias counts as a
 * copy of its target, because Spring expands it into properties.
 */
final class YamlSize {

    /**
     * The limit for the number of values after aliases are expanded. With more values, an
     * application would need gigabytes of memory.
     */
    private static final long EXPANDED_MAX = 10_000_000;

    /**
     * The numbers of the first and the last YAML node of one value, counted in reading order.
     * {@code last} is 0 while the value is still being read.
     */
    private static final class Span {
        private final long first;
        private long last;

        Span(long first) {
            this.first = first;
        }
    }

    private final int depthMax;
    private final Deque<Span> open = new ArrayDeque<>();
    private final Map<String, Span> anchors = new HashMap<>();
    private long nodes;

    private YamlSize(int depthMax) {
        this.depthMax = depthMax;
    }

    /**
     * Returns the number of YAML nodes. Throws a {@code YAMLException} for a syntax error, too deep
     * nesting or an invalid alias.
     */
    static long of(Parser parser, LoaderOptions options) {
        YamlSize size = new YamlSize(options.getNestingDepthLimit());
        while (!parser.checkEvent(Event.ID.StreamEnd)) {
            size.count(parser.getEvent());
        }
        return size.nodes;
    }

    private void count(Event event) {
        if (event instanceof AliasEvent alias) {
            expand(alias);
        } else if (event instanceof NodeEvent node) {
            begin(node);
        } else if (event.is(Event.ID.DocumentEnd)) {
            anchors.clear();
        }
        if (event instanceof ScalarEvent || event instanceof CollectionEndEvent) {
            open.pop().last = nodes;
        }
    }

    private void begin(NodeEvent node) {
        if (open.size() > depthMax) {
            throw new YamlProblem(
                    node.getStartMark(),
                    "the YAML has more than " + depthMax + " levels of nesting");
        }
        Span span = new Span(++nodes);
        open.push(span);
        if (node.getAnchor() != null) {
            anchors.put(node.getAnchor(), span);
        }
    }

    private void expand(AliasEvent alias) {
        String name = alias.getAnchor();
        Span target = anchors.get(name);
        if (target == null) {
            throw new YamlProblem(
                    alias.getStartMark(),
                    "no anchor is named "
                            + name
                            + "; YAML reads a value that starts with * as a reference to an anchor."
                            + " If you mean plain text, put the value in quotes");
        }
        if (target.last == 0) {
            throw new YamlProblem(alias.getStartMark(), "the anchor " + name + " contains itself");
        }
        nodes += target.last - target.first + 1;
        if (nodes > EXPANDED_MAX) {
            throw new YamlProblem(
                    alias.getStartMark(),
                    "the aliases expand to more than " + EXPANDED_MAX + " values");
        }
    }
}
