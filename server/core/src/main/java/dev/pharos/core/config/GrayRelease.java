package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.IpAddresses;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A gray release of a configuration. Only the readers that match its rule get its content.
 *
 * @param app the application name that was published with the release, or an empty string
 */
public record GrayRelease(
        Rule rule,
        long id,
        ConfigContent content,
        String app,
        Configuration.AuditStamp created,
        Configuration.AuditStamp modified) {

    /** Returns the memory that this object uses, in bytes. */
    public long bytes() {
        return 2 * MemorySize.NODE
                + rule.bytes()
                + content.bytes()
                + MemorySize.of(app)
                + created.author().bytes()
                + modified.author().bytes();
    }

    public GrayRelease with(ConfigContent other) {
        return new GrayRelease(rule, id, other, app, created, modified);
    }

    /** Rule that selects the readers of a gray release. */
    public sealed interface Rule {
        /** Returns the name of the gray release, which is unique within its configuration. */
        String name();

        /**
         * Returns the priority. If several rules match a reader, the rule with the highest priority
         * applies.
         */
        int priority();

        boolean matches(ConfigReader reader);

        /** Returns a digest that tells this rule from other rules with the same name. */
        default String digest() {
            return ConfigContent.md5(this instanceof AddressRule(String ips) ? ips : name());
        }

        /** Returns the memory that this object uses, in bytes. */
        long bytes();
    }

    /**
     * A rule that selects readers by IP address. It is the rule type {@code beta} of Nacos 2.5.1,
     * but an address matches in every spelling. The rule keeps the given spelling, so that all
     * releases store the same state.
     *
     * <p>An entry such as {@code 25%} selects that percentage of all addresses. In Nacos and in
     * earlier Pharos releases, such an entry selects nobody.
     *
     * @param ips the addresses, separated by commas
     */
    public record AddressRule(String ips) implements Rule {
        public static final String NAME = "beta";

        private static final Pattern PERCENTAGE =
                Pattern.compile("(?<![^,])(100|[1-9][0-9]?)%(?![^,])");

        /** Removes white space between the addresses. */
        public AddressRule {
            ips = String.join(",", CommaList.parse(ips.replaceAll("\\s", ",")));
        }

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public int priority() {
            return Integer.MAX_VALUE;
        }

        @Override
        public boolean matches(ConfigReader reader) {
            String ip = IpAddresses.canonical(reader.ip());
            return Arrays.stream(ips.split(",", -1))
                            .map(IpAddresses::canonical)
                            .anyMatch(ip::equals)
                    || rank(reader.ip()) < percent();
        }

        /**
         * Returns the percentage in this rule, such as 25 for {@code 10.0.0.1,25%}, or 0 if the
         * rule has no percentage.
         */
        public int percent() {
            if (ips.indexOf('%') < 0) {
                return 0;
            }
            Matcher found = PERCENTAGE.matcher(ips);
            return found.find() ? Integer.parseInt(found.group(1)) : 0;
        }

        /**
         * Hashes an address to a number from 0 to 99. A rule for N% selects the addresses whose
         * number is below N.
         *
         * <p>So a client that is selected at 10% is also selected at 20%, and in every
         * configuration. The hash is the last step of MurmurHash3, which spreads neighbouring
         * addresses evenly. It hashes the text that the client reports, so that an upgrade does not
         * select other clients.
         */
        private static int rank(String ip) {
            int hash = ip.hashCode();
            hash = (hash ^ (hash >>> 16)) * 0x85ebca6b;
            hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
            return Integer.remainderUnsigned(hash ^ (hash >>> 16), 100);
        }

        @Override
        public long bytes() {
            return MemorySize.of(ips);
        }
    }

    /** A rule that selects readers by their tag, like the rule type {@code tag} of Nacos 2.5.1. */
    public record TagRule(String tag) implements Rule {
        private static final String PREFIX = "tag_";

        /**
         * Returns the name of the gray release for a tag, which is {@code tag_} followed by the
         * tag. If the argument already starts with {@code tag_}, it is returned unchanged.
         */
        public static String nameOf(String tag) {
            return tag.startsWith(PREFIX) ? tag : PREFIX + tag;
        }

        @Override
        public String name() {
            return PREFIX + tag;
        }

        @Override
        public int priority() {
            return Integer.MAX_VALUE - 1;
        }

        @Override
        public boolean matches(ConfigReader reader) {
            return reader.tag().filter(tag::equals).isPresent();
        }

        @Override
        public long bytes() {
            return MemorySize.of(tag);
        }
    }
}
