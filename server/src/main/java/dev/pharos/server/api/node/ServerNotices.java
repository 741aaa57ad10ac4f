package dev.pharos.server.api.node;

import dev.pharos.core.model.FaultException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Texts about the node that consoles show. */
public final class ServerNotices {
    /** Address of the web console, for other consoles. */
    public static final String GUIDE =
            "The web console of this node is at its HTTP port, at the context path: as a rule"
                    + " http://HOST:8848/nacos/";

    private static final Pattern LANGUAGE = Pattern.compile("[A-Za-z]{2,3}([-_][A-Za-z]{2,4})?");
    private static final String CHINESE = "zh-CN";

    /** Notice that consoles show above their login form; where clients need no login. */
    private static final String OPEN =
            "Clients need no login here unless nacos.core.auth.enabled is set: whoever reaches this"
                    + " node can read and change configurations.";

    private static final String OPEN_IN_CHINESE =
            "\u672c\u8282\u70b9\u672a\u5f00\u542f\u9274\u6743\uff0c"
                    + "\u8bf7\u53ea\u5728\u53ef\u4fe1\u7f51\u7edc\u4e2d\u4f7f\u7528\u3002";

    private ServerNotices() {}

    /**
     * Returns the notice in a language; Chinese when none is named, as in Nacos. It is empty where
     * clients need a login.
     */
    public static String announcement(Optional<String> requested, ServerState state) {
        String language = requested.orElse(CHINESE);
        if (!LANGUAGE.matcher(language).matches()) {
            throw FaultException.invalid("language", language, "a language such as en-US");
        }
        if (state.login().isRequired()) {
            return "";
        }
        return language.startsWith("zh") ? OPEN_IN_CHINESE : OPEN;
    }
}
