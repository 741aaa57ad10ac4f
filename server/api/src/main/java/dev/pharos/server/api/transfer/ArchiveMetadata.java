package dev.pharos.server.api.transfer;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.NonPrintableStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Reads and writes {@code .metadata.yml}, which has a list of flat maps under the key {@code
 * metadata}.
 *
 * <p>The file is read as a stream of parser events. So all values stay strings, and deep nesting or
 * aliases cannot exhaust the memory.
 */
final class ArchiveMetadata {
    static final String FILE = ".metadata.yml";

    private static final String ROOT = "metadata";
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    /**
     * The maximum length of a line in {@code .metadata.yml}. It limits memory use, because the YAML
     * parser keeps four copies of a line. It is large enough for the longest valid value, even if
     * every character is escaped.
     */
    private static final int LINE_MAX = 1 << 18;

    private static final int MEMBERS_MAX = 32;

    private final Parser events;
    private Event event;

    private ArchiveMetadata(String yaml) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        events = new ParserImpl(new StreamReader(yaml), options);
        event = events.getEvent();
    }

    /**
     * Returns the first line of {@code .metadata.yml}. If the number of items is zero, the line
     * declares an empty list.
     */
    static String head(int items) {
        return ROOT + (items == 0 ? ": []\n" : ":\n");
    }

    /**
     * Returns the metadata of one configuration as a YAML list item, with one line for each field.
     */
    static String item(Map<String, String> members) {
        StringBuilder yaml = new StringBuilder();
        members.forEach(
                (name, value) ->
                        yaml.append(yaml.isEmpty() ? "- " : "  ")
                                .append(name)
                                .append(": ")
                                .append(written(value)));
        return yaml.toString();
    }

    /**
     * Returns a value as one line of YAML. Line breaks are escaped, because earlier Pharos releases
     * do not read multi-line YAML values correctly.
     */
    private static String written(String value) {
        boolean needsEscapes =
                value.chars()
                        .anyMatch(c -> Character.isISOControl(c) || c == 0x2028 || c == 0x2029);
        DumperOptions options = new DumperOptions();
        options.setDefaultScalarStyle(needsEscapes ? ScalarStyle.DOUBLE_QUOTED : ScalarStyle.PLAIN);
        options.setNonPrintableStyle(NonPrintableStyle.ESCAPE);
        options.setSplitLines(false);
        return new Yaml(options).dump(value);
    }

    /**
     * Parses {@code .metadata.yml} into one map for each configuration. Each map has {@code group}
     * and {@code dataId}. Null values are left out.
     *
     * <p>Fails with {@code Invalid} if the file is malformed. The message has the line number, if
     * known.
     */
    static List<Map<String, String>> read(String yaml) {
        if (yaml.lines().anyMatch(line -> line.length() > LINE_MAX)) {
            throw invalid(new Phrase("lines of at most {max} characters").with("max", LINE_MAX));
        }
        try {
            return new ArchiveMetadata(yaml).items();
        } catch (MarkedYAMLException e) {
            throw invalid(
                    new Phrase("valid YAML; {reason}{place}")
                            .with("reason", e.getProblem())
                            .with("place", place(e.getProblemMark())));
        } catch (YAMLException | NumberFormatException e) {
            throw invalid(new Phrase("valid YAML; {reason}").with("reason", Phrase.messageOf(e)));
        }
    }

    private List<Map<String, String>> items() {
        advance();
        Phrase start = new Phrase("{root}: followed by a list").with("root", ROOT);
        require(Event.ID.DocumentStart, start);
        require(Event.ID.MappingStart, start);
        if (!scalar(start).equals(Optional.of(ROOT))) {
            throw unexpected(start);
        }
        require(Event.ID.SequenceStart, start);
        List<Map<String, String>> items = new ArrayList<>();
        while (!skip(Event.ID.SequenceEnd)) {
            if (items.size() == ArchiveReader.FILES_MAX) {
                throw unexpected(
                        new Phrase("at most {max} configurations")
                                .with("max", ArchiveReader.FILES_MAX));
            }
            items.add(members());
        }
        require(Event.ID.MappingEnd, new Phrase("nothing after the list"));
        require(Event.ID.DocumentEnd, new Phrase("nothing after the list"));
        if (event.getEventId() != Event.ID.StreamEnd) {
            throw unexpected(new Phrase("nothing after the list"));
        }
        return items;
    }

    private Map<String, String> members() {
        Phrase place = place(event.getStartMark());
        require(Event.ID.MappingStart, new Phrase("name: value"));
        Map<String, String> members = new HashMap<>();
        while (!skip(Event.ID.MappingEnd)) {
            String name = scalar(new Phrase("name: value")).orElse("");
            if (members.containsKey(name)) {
                throw unexpected(new Phrase("{name} only once").with("name", name));
            }
            String value = value().orElse(null);
            if (members.size() == MEMBERS_MAX || (value != null && value.length() > LINE_MAX)) {
                throw invalid(
                        new Phrase("fewer or shorter values for the configuration{place}")
                                .with("place", place));
            }
            if (value != null) {
                members.put(name, value);
            }
        }
        for (String name : List.of("group", "dataId")) {
            if (members.getOrDefault(name, "").isBlank()) {
                Phrase expected =
                        new Phrase("{name} to be set in the entry that starts{place}")
                                .with("name", name)
                                .with("place", place);
                throw invalid(Fault.Topic.INCOMPLETE_ENTRY, expected);
            }
        }
        return Map.copyOf(members);
    }

    /**
     * Reads the value of a metadata field. If the value is a YAML list, its items are joined with
     * commas, because people often write tags as a list.
     */
    private Optional<String> value() {
        if (!skip(Event.ID.SequenceStart)) {
            return scalar(new Phrase("a text value"));
        }
        StringBuilder parts = new StringBuilder();
        while (!skip(Event.ID.SequenceEnd)) {
            scalar(new Phrase("a text value"))
                    .ifPresent(part -> parts.append(parts.isEmpty() ? "" : ",").append(part));
        }
        return Optional.of(parts.toString());
    }

    private Optional<String> scalar(Phrase expected) {
        if (!(event instanceof ScalarEvent scalar)) {
            throw unexpected(expected);
        }
        advance();
        return Optional.of(scalar.getValue())
                .filter(value -> !scalar.isPlain() || !NULLS.contains(value));
    }

    private void require(Event.ID kind, Phrase expected) {
        if (!skip(kind)) {
            throw unexpected(expected);
        }
    }

    private boolean skip(Event.ID kind) {
        boolean isThere = event.getEventId() == kind;
        if (isThere) {
            advance();
        }
        return isThere;
    }

    private void advance() {
        event = events.getEvent();
    }

    private FaultException unexpected(Phrase expected) {
        return invalid(expected.plus(place(event.getStartMark())));
    }

    private static Phrase place(Mark mark) {
        return new Phrase(" in line {line}").with("line", (mark.getLine() + 1));
    }

    private static FaultException invalid(Phrase expected) {
        return invalid(Fault.Topic.OTHER, expected);
    }

    private static FaultException invalid(Fault.Topic topic, Phrase expected) {
        return new FaultException(
                new Fault.Invalid(topic, FILE, new Phrase("unreadable"), expected));
    }
}
