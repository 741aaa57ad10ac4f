package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The node list, which names the nodes that should form the cluster. Two lists are equal if they
 * name the same nodes, regardless of order and duplicates.
 *
 * @param seeds the nodes, sorted and without duplicates. The list is never empty.
 */
public record SeedNodes(List<SeedNode> seeds) {
    private static final char COMMENT = '#';
    private static final Pattern SEPARATORS = Pattern.compile("[,;\\s]+");
    private static final Pattern LINE_BREAK = Pattern.compile("\\R");

    public SeedNodes {
        seeds = seeds.stream().sorted().distinct().toList();
        if (seeds.isEmpty()) {
            throw new IllegalArgumentException("the list of nodes is empty");
        }
    }

    /**
     * Parses a list. Entries are separated by commas, semicolons, spaces or line breaks. A {@code
     * #} starts a comment.
     *
     * @param source the name of the file or setting, or a {@link Phrase}, for error messages
     * @param standardPort the port to use for entries without a port
     * @throws FaultException if an entry is invalid, a node appears with two different peer ports,
     *     or the list is empty
     */
    public static SeedNodes parse(String text, Object source, int standardPort) {
        TreeMap<NodeAddress, SeedNode> byAddress = new TreeMap<>();
        String[] lines = LINE_BREAK.split(text, -1);
        for (int i = 0; i < lines.length; i++) {
            int number = i + 1;
            Phrase line = new Phrase(" line {number}").with("number", number);
            Phrase where = lines.length == 1 ? Phrase.of(source) : Phrase.of(source).plus(line);
            for (String word : words(lines[i])) {
                SeedNode seed = SeedNode.parse(word, where, standardPort);
                SeedNode before = byAddress.putIfAbsent(seed.address(), seed);
                if (before != null && !before.equals(seed)) {
                    throw FaultException.invalid(
                            where,
                            word,
                            new Phrase(
                                            "the same raft_port in all entries for this node; the"
                                                    + " list also has {before}")
                                    .with("before", before));
                }
            }
        }
        if (byAddress.isEmpty()) {
            throw FaultException.invalid(source, "", new Phrase("at least one node, as HOST:PORT"));
        }
        return new SeedNodes(new ArrayList<>(byAddress.values()));
    }

    /**
     * Returns the duplicate entries of a valid node list, as written and grouped by node. {@link
     * #parse} counts such entries as one node.
     */
    public static List<List<String>> repeatedEntries(String text, int standardPort) {
        Map<NodeAddress, List<String>> byAddress = new TreeMap<>();
        for (String line : LINE_BREAK.split(text, -1)) {
            for (String word : words(line)) {
                NodeAddress address = SeedNode.parse(word, "the list", standardPort).address();
                byAddress.computeIfAbsent(address, _ -> new ArrayList<>()).add(word);
            }
        }
        return byAddress.values().stream().filter(entries -> entries.size() > 1).toList();
    }

    private static List<String> words(String line) {
        int comment = line.indexOf(COMMENT);
        String entries = comment < 0 ? line : line.substring(0, comment);
        String[] words = SEPARATORS.split(entries.replace("\uFEFF", ""), -1);
        return Arrays.stream(words).filter(word -> !word.isEmpty()).toList();
    }

    /** Returns the entry with this address. */
    public Optional<SeedNode> find(NodeAddress address) {
        return seeds.stream().filter(seed -> seed.address().equals(address)).findFirst();
    }

    /**
     * Returns the union of both lists. If both lists contain an address, the entry of this list is
     * kept.
     */
    public SeedNodes union(SeedNodes other) {
        if (seeds.containsAll(other.seeds)) {
            return this;
        }
        List<SeedNode> all = new ArrayList<>(seeds);
        for (SeedNode seed : other.seeds) {
            if (find(seed.address()).isEmpty()) {
                all.add(seed);
            }
        }
        return new SeedNodes(all);
    }

    /** Returns the list on one line, in the form that {@link #parse} reads. */
    @Override
    public String toString() {
        return seeds.stream().map(SeedNode::toString).collect(Collectors.joining(","));
    }
}
