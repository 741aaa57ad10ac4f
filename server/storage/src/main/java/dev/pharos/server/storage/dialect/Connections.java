package dev.pharos.server.storage.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens JDBC connections, and finds the real cause if a URL with several hosts fails. */
final class Connections {
    private static final Pattern SEVERAL_HOSTS = Pattern.compile("(?<=//)[^/]*,[^/]*");

    private Connections() {}

    /** Opens a connection to a URL. */
    interface Driver {
        Connection connect(String url) throws SQLException;
    }

    /**
     * Lets the driver choose among the hosts of the URL. If all hosts fail, both drivers report
     * only the last host. This method then tries each host alone, to find a refused account.
     */
    static Connection open(String url, Driver driver) throws SQLException {
        try {
            return driver.connect(url);
        } catch (SQLException e) {
            List<SQLException> failures = new ArrayList<>(List.of(e));
            Matcher hosts = SEVERAL_HOSTS.matcher(url);
            if (hosts.find()) {
                for (String host : hosts.group().split(",", -1)) {
                    try {
                        return driver.connect(url.replace(hosts.group(), host));
                    } catch (SQLException ofHost) {
                        failures.add(ofHost);
                    }
                }
            }
            throw SqlErrors.mostUseful(failures);
        }
    }
}
