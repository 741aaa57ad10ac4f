package dev.pharos.server.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import dev.pharos.server.tls.TrustFile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of an LDAP directory.
 *
 * @param base the entry under which users are searched
 * @param nameAttribute the attribute that holds the login name
 */
public record LdapSettings(Servers servers, String base, String nameAttribute, List<Group> groups) {
    /**
     * The settings for connecting to the directory.
     *
     * @param urls the URLs of servers with the same entries, in the order in which they are tried
     * @param trusted the trusted certificates, or empty to use the JDK's certificate authorities
     * @param bindDn the account that searches for users, or an empty string for an anonymous search
     * @param timeout the timeout for connecting and for each request
     */
    public record Servers(
            List<String> urls,
            boolean usesStartTls,
            Optional<TrustFile> trusted,
            String bindDn,
            String bindPassword,
            Duration timeout) {
        /** Returns only the URLs, so that the password never appears in logs. */
        @Override
        public String toString() {
            return urls.toString();
        }
    }

    /** A directory group whose members get a role. */
    public record Group(String role, String dn) {}

    /** Returns whether a text is a distinguished name (RFC 4514), with valid attribute names. */
    public static boolean isDn(String text) {
        return DN.isValidDN(text, true);
    }

    /** Returns whether a text is an LDAP URL that has only a host and an optional port. */
    public static boolean isUrl(String text) {
        try {
            return text.matches("(?i)ldaps?://[^/?@]+/?") && new LDAPURL(text).hostProvided();
        } catch (LDAPException _) {
            return false;
        }
    }
}
