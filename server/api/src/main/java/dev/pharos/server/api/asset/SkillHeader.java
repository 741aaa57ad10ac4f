package dev.pharos.server.api.asset;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.asset.SkillFiles;
import dev.pharos.server.service.asset.VersionNumbers;
import dev.pharos.server.text.TextEncoding;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * The front matter of a SKILL.md: the YAML between two lines of three hyphens at its start.
 *
 * @param version empty if the front matter has no version of a form that Pharos can store
 */
record SkillHeader(String name, String description, Optional<String> version) {
    private static final int LENGTH_MAX = 64 << 10;
    private static final Pattern FIELD_START = Pattern.compile("(?m)^(?=[\\w-]++:)");
    private static final Pattern FRONT =
            Pattern.compile("(?s)\\s*+---[ \\t]*+(\\R.*?)\\R---[ \\t]*+(\\R|$)");

    /** Throws an {@code Invalid} fault if the front matter lacks a name or a description. */
    static SkillHeader of(byte[] file) {
        String text =
                TextEncoding.withoutMark(
                        TextEncoding.utf8(file)
                                .orElseThrow(() -> invalid(new Phrase("text in UTF-8"))));
        Matcher front = FRONT.matcher(text).region(0, Math.min(text.length(), LENGTH_MAX));
        if (!front.lookingAt()) {
            throw invalid(
                    new Phrase(
                            "YAML front matter at the start, between two lines of three hyphens"));
        }
        try {

            Optional<Node> root = composeLeniently(front.group(1));
            Optional<String> version = version(root).or(() -> version(field(root, "metadata")));
            return new SkillHeader(required(root, "name"), required(root, "description"), version);
        } catch (MarkedYAMLException e) {
            Phrase place =
                    new Phrase(" in line {line}").with("line", e.getProblemMark().getLine() + 1);
            throw invalid(
                    new Phrase("valid YAML; {reason}{place}")
                            .with("reason", e.getProblem())
                            .with("place", place));
        } catch (YAMLException e) {
            throw invalid(new Phrase("valid YAML; {reason}").with("reason", Phrase.messageOf(e)));
        }
    }

    /**
     * Reads an invalid value as plain text, as Nacos does. Many descriptions have a colon without
     * quotation marks.
     */
    private static Optional<Node> composeLeniently(String yaml) {
        try {
            return compose(yaml);
        } catch (YAMLException _) {
            return compose(
                    FIELD_START
                            .splitAsStream(yaml)
                            .map(SkillHeader::quotedIfInvalid)
                            .collect(Collectors.joining()));
        }
    }

    private static String quotedIfInvalid(String field) {
        try {
            var _ = compose(field);
            return field;
        } catch (YAMLException _) {
            String[] parts = field.split(":", 2);
            return parts.length < 2
                    ? field
                    : parts[0] + ": '" + parts[1].strip().replace("'", "''") + "'\n";
        }
    }

    /** Composing expands no aliases, and keeps each value as text. */
    private static Optional<Node> compose(String yaml) {
        return Optional.ofNullable(new Yaml().compose(new StringReader(yaml)));
    }

    /** Returns an empty description if the front matter is invalid, which Nacos allows. */
    static String descriptionOf(SkillFiles skill) {
        try {
            return of(skill.main()).description();
        } catch (FaultException _) {
            return "";
        }
    }

    private static Optional<String> version(Optional<Node> map) {
        return text(map, "version").filter(VersionNumbers::isValid);
    }

    private static String required(Optional<Node> root, String key) {
        return text(root, key)
                .orElseThrow(
                        () ->
                                invalid(
                                        new Phrase("the field {name} in the front matter")
                                                .with("name", key)));
    }

    private static Optional<String> text(Optional<Node> map, String key) {
        return field(map, key)
                .map(node -> node instanceof ScalarNode scalar ? scalar.getValue().strip() : "")
                .filter(value -> !value.isEmpty());
    }

    private static Optional<Node> field(Optional<Node> node, String key) {
        List<NodeTuple> fields =
                node.orElse(null) instanceof MappingNode map ? map.getValue() : List.of();
        return fields.stream()
                .filter(
                        one ->
                                one.getKeyNode() instanceof ScalarNode name
                                        && name.getValue().equals(key))
                .map(NodeTuple::getValueNode)
                .findFirst();
    }

    private static FaultException invalid(Phrase expected) {
        return FaultException.invalid(SkillFiles.MAIN, new Phrase("unreadable"), expected);
    }
}
