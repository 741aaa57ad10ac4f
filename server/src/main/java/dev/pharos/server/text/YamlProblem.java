package dev.pharos.server.text;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** A problem that Pharos finds in YAML, in the form in which SnakeYAML reports its own problems. */
final class YamlProblem extends MarkedYAMLException {
    private static final long serialVersionUID = 1;

    YamlProblem(Mark at, String reason) {
        super(null, null, reason, at);
    }
}
