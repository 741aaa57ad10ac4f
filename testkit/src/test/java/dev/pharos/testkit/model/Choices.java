package dev.pharos.testkit.model;

import dev.pharos.testkit.model.Model.ConfigName;
import dev.pharos.testkit.model.Model.Version;
import java.util.List;
import java.util.SplittableRandom;

/** Random values from one seed. There are few of each kind, so that steps meet each other. */
final class Choices {
    static final List<ConfigName> KEYS =
            List.of(
                    new ConfigName(Model.PUBLIC, "a.yml"),
                    new ConfigName(Model.PUBLIC, "b"),
                    new ConfigName("dev", "a.yml"),
                    new ConfigName("dev", "b"));

    static final ConfigName SECRET = new ConfigName(Model.PUBLIC, "cipher-c");

    private final SplittableRandom random;
    private final boolean hasSecret;

    Choices(long seed, boolean hasSecret) {
        this.hasSecret = hasSecret;
        this.random = new SplittableRandom(seed);
    }

    <T> T of(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    String of(String... all) {
        return of(List.of(all));
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    ConfigName key() {
        return hasSecret && oneIn(4) ? SECRET : plainKey();
    }

    /**
     * Returns a key that is never encrypted; the first one more often, so that it gets a long
     * history.
     */
    ConfigName plainKey() {
        return oneIn(3) ? KEYS.getFirst() : of(KEYS);
    }

    Version version() {
        return new Version(
                of("a: ", "名字: 'é' \\ \"", " line\r\nline\n") + random.nextInt(4),
                of("text", "text", "yaml", "json"),
                of("", "", "shop", "mail"),
                of("", "", "red", "red,blue", "blue,绿,red"),
                of("", "", "plain", "\"type\":\"xml\", \\ 描述"),
                "",
                of("ann", "bob"));
    }

    String user() {
        return of("eve", "joe");
    }

    String role() {
        return of("dev", "ops");
    }
}
