package dev.pharos.server.text;

import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Loads YAML in the same way as Spring Boot 4.0, only to find errors. It creates only standard
 * types, such as maps, lists and numbers, and discards them.
 */
final class SpringYamlLoader extends SafeConstructor {

    /** Leaves dates as text, as Spring does. */
    private static final class WithoutDates extends Resolver {
        @Override
        public void addImplicitResolver(Tag tag, Pattern pattern, String first, int limit) {
            if (!tag.equals(Tag.TIMESTAMP)) {
                super.addImplicitResolver(tag, pattern, first, limit);
            }
        }
    }

    SpringYamlLoader(LoaderOptions options) {
        super(options);
        setAllowDuplicateKeys(false);
    }

    /** Returns the loader options with the same limits as Spring Boot. */
    static LoaderOptions options() {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        return options;
    }

    /**
     * Loads all documents, and throws a {@code YAMLException} if one is invalid. Check the text
     * with {@link YamlSize} first: this method expands aliases, so even a short text can use up the
     * memory.
     */
    void load(Parser parser) {
        Composer composer = new Composer(parser, new WithoutDates(), getLoadingConfig());
        while (composer.checkNode()) {
            Node document = composer.getNode();
            constructDocument(document);
            checkKeys(document, false);
        }
    }

    /**
     * Adds the position to errors for which SnakeYAML reports no position, such as an invalid
     * number.
     */
    @Override
    protected Object constructObject(Node node) {
        try {
            return super.constructObject(node);
        } catch (MarkedYAMLException placed) {
            throw placed;
        } catch (RuntimeException _) {
            String type = node.getTag().getValue().replace(Tag.PREFIX, "");
            throw new YamlProblem(
                    node.getStartMark(), "the value is not a valid " + type + "; put it in quotes");
        }
    }

    /** Rejects non-string keys in maps inside a list, because Spring cannot load them. */
    private static void checkKeys(Node node, boolean isInList) {
        if (node instanceof SequenceNode list && list.getTag().equals(Tag.SEQ)) {
            list.getValue().forEach(item -> checkKeys(item, true));
        } else if (node instanceof MappingNode map && map.getTag().equals(Tag.MAP)) {
            for (NodeTuple entry : map.getValue()) {
                Node key = entry.getKeyNode();
                if (isInList && !key.getTag().equals(Tag.STR)) {
                    throw new YamlProblem(
                            key.getStartMark(),
                            "YAML 1.1 reads this key as a number, a boolean or another non-text"
                                    + " value, so Spring cannot load it; put the key in quotes");
                }
                checkKeys(entry.getValueNode(), isInList);
            }
        }
    }
}
