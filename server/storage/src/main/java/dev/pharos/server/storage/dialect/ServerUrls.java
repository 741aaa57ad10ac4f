package dev.pharos.server.storage.dialect;

import dev.pharos.server.storage.StorageSettings.Database;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits URLs with several hosts, because Pharos chooses the server, and not the driver. */
public final class ServerUrls {
    private static final Pattern HOSTS =
            Pattern.compile("([^/?]*//)((?:\\([^)]*\\)|[^/?])*)(.*)", Pattern.DOTALL);

    /** Matches a comma outside of parentheses. MySQL's URLs can describe a host in parentheses. */
    private static final Pattern SEPARATOR = Pattern.compile(",(?![^(]*\\))");

    private ServerUrls() {}

    /** Returns one URL for each host, in the order of the settings. */
    public static List<Database> split(List<Database> databases) {
        return databases.stream().flatMap(ServerUrls::split).toList();
    }

    private static Stream<Database> split(Database database) {
        Matcher url = HOSTS.matcher(database.url());
        if (!url.matches() || url.group(2).replace(",", "").isBlank()) {
            return Stream.of(database);
        }
        return SEPARATOR
                .splitAsStream(url.group(2))
                .map(host -> url.group(1) + host.strip() + url.group(3))
                .map(one -> new Database(one, database.user(), database.password()));
    }
}
