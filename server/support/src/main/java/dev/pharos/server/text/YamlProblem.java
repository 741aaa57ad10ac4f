package dev.pharos.server.text;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** An error that Pharos itself finds in YAML. It has the same form as the errors of SnakeYAML. */
final class YamlProblem extends MarkedYAMLException {
    private static final long serialVersionUID = 1;

    YamlProblem(Mark at, String reason) {
        super(null, null, reason, at);
    }
}
