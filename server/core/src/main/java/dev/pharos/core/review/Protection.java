package dev.pharos.core.review;

import dev.pharos.core.model.Namespace;
import java.util.List;

/**
 * Marks a namespace as protected, so that its configurations change only through approved change
 * requests.
 *
 * @param color the colour in which the console shows the namespace
 * @param exemptRoles the roles whose users need no approval
 */
public record Protection(Namespace namespace, String color, List<String> exemptRoles) {

    public static final List<String> COLORS = List.of("red", "orange", "purple", "blue", "green");

    public Protection {
        exemptRoles = List.copyOf(exemptRoles);
    }
}
