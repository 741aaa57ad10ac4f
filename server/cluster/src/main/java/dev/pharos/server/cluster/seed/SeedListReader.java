package dev.pharos.server.cluster.seed;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.text.LookalikeCharacters;
import dev.pharos.server.text.TextLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Reads the node list once. Blocks while host names are resolved.
 *
 * @param standardPort the port for entries that do not specify a port
 * @param size the number of nodes behind a DNS name, or 0 if it is not set
 * @param ownHost the host that this node announces
 */
public record SeedListReader(
        Location location,
        int standardPort,
        int size,
        Optional<String> ownHost,
        Resolver resolver) {
    /** Where the node list comes from. */
    public sealed interface Location {
        /** Returns the name of the file or setting, for messages. */
        Phrase source();

        String text() throws IOException;
    }

    /** A file, which may change while the node runs. */
    public record InFile(Path file) implements Location {
        @Override
        public Phrase source() {
            return Phrase.of(file);
        }

        @Override
        public String text() throws IOException {
            return readFile(file);
        }
    }

    /** A setting, whose value does not change while the node runs. */
    public record InKey(Phrase source, String text) implements Location {}

    /** Resolves host names. May block. */
    public interface Resolver {
        /** Returns the addresses of a name, or an empty list if the name is unknown. */
        List<String> addresses(String name);
    }

    /** Returns a reader with the same settings for another list. */
    public SeedListReader at(Location other) {
        return new SeedListReader(other, standardPort, size, ownHost, resolver);
    }

    /**
     * Reads the list. If it consists of a single DNS name, the name is resolved to its addresses.
     *
     * @throws IOException if the list is invalid. Its one-line message names the problem and its
     *     location.
     */
    public SeedList read() throws IOException {
        Phrase source = location.source();
        String text = LookalikeCharacters.ascii(location.text());
        SeedNodes seeds;
        try {
            seeds = SeedNodes.parse(text, source, standardPort);
            if (seeds.seeds().stream().anyMatch(SeedNode::isLoopback)) {
                requireUnmixed(seeds, source);
            }
        } catch (FaultException e) {
            throw new FindingException(
                    FindingKind.LIST_UNUSABLE.at(source).with("reason", e.fault().phrase()));
        }
        SeedNode first = seeds.seeds().getFirst();
        return seeds.seeds().size() == 1 && first.isDnsName() && !isOnlyThisNode(first)
                ? named(first, source.english())
                : new SeedList(
                        seeds,
                        source.english(),
                        Optional.empty(),
                        Optional.empty(),
                        SeedNodes.repeatedEntries(text, standardPort));
    }

    /**
     * Returns whether the entry is this node's own host name and the configured cluster size is 1.
     * Such an entry must not be replaced by its IP address. Lists with several entries keep their
     * host names, so after an operator adds nodes, this node would appear twice: by name and by IP
     * address.
     */
    private boolean isOnlyThisNode(SeedNode seed) {
        return size == 1 && ownHost.equals(Optional.of(seed.address().host()));
    }

    /** Fails if the list mixes loopback addresses with other addresses. */
    private void requireUnmixed(SeedNodes seeds, Phrase source) throws FindingException {
        List<SeedNode> here = new ArrayList<>();
        List<SeedNode> others = new ArrayList<>();
        for (SeedNode seed : seeds.seeds()) {
            (leadsHere(seed, seeds, source) ? here : others).add(seed);
        }
        if (!others.isEmpty()) {
            throw new FindingException(
                    FindingKind.LOCALHOST_LISTED
                            .at(source)
                            .with("entry", here.getFirst())
                            .with("others", Phrase.list(others)));
        }
    }

    /**
     * Returns whether an entry is a loopback address, or a host name that resolves only to loopback
     * addresses. Throws if the list has the same node twice, by its host name and by its IP
     * address.
     */
    private boolean leadsHere(SeedNode seed, SeedNodes seeds, Phrase source)
            throws FindingException {
        if (!seed.isDnsName()) {
            return seed.isLoopback();
        }
        List<SeedNode> resolved = resolve(seed);
        for (SeedNode one : resolved) {
            if (seeds.find(one.address()).isPresent()) {
                throw new FindingException(SeedList.listedTwice(source, List.of(one, seed)));
            }
        }
        return !resolved.isEmpty() && resolved.stream().allMatch(SeedNode::isLoopback);
    }

    private List<SeedNode> resolve(SeedNode named) {
        return resolver.addresses(named.address().host()).stream()
                .map(host -> new NodeAddress(host, named.address().port()))
                .map(address -> new SeedNode(address, named.peerPort()))
                .toList();
    }

    private static String readFile(Path file) throws IOException {
        TextLines lines;
        try {
            lines = TextLines.of(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} is missing. Create it and list the nodes of the"
                                            + " cluster, one HOST:PORT per line. To run a single"
                                            + " node instead, use -m standalone")
                            .with("file", file),
                    e);
        } catch (IOException e) {
            throw new PhrasedException(
                    new Phrase("{file} cannot be read: {reason}")
                            .with("file", file)
                            .with("reason", Phrase.messageOf(e)),
                    e);
        }
        OptionalInt damaged = lines.firstWithNul();
        if (damaged.isPresent()) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} line {line}: the line contains NUL characters. A crash"
                                            + " may have damaged the file, so check that it is"
                                            + " complete")
                            .with("file", file)
                            .with("line", damaged.getAsInt()));
        }
        return lines.text();
    }

    /**
     * Builds the node list from the IP addresses of a single DNS name. The result also has the
     * expected number of nodes, so that no cluster is founded until DNS lists all of them.
     */
    private SeedList named(SeedNode seed, String source) {
        String name = seed.address().host();
        List<SeedNode> found = resolve(seed);
        SeedNodes nodes = new SeedNodes(found.isEmpty() ? List.of(seed) : found);
        SeedList.DnsName resolved = new SeedList.DnsName(name, found.size(), size);
        return new SeedList(nodes, source, Optional.of(resolved), Optional.empty(), List.of());
    }
}
