package dev.pharos.server.ldap;

import static com.unboundid.ldap.sdk.SearchRequest.NO_ATTRIBUTES;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.DefaultNameResolver;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPSearchException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.controls.PasswordExpiredControl;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10RequestControl;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ResponseControl;
import dev.pharos.server.ldap.LdapSettings.Group;
import dev.pharos.server.spi.Directory;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks passwords against an LDAP directory. Like Nacos 2.5.1, it searches for the user's entry
 * and then binds as that entry.
 *
 * <p>Search filters are built as objects and never parsed from text, so a user name cannot inject
 * filter syntax.
 */
public final class LdapDirectory implements Directory {
    private static final Logger LOG = LoggerFactory.getLogger(LdapDirectory.class);
    private static final String MEMBER_OF = "memberOf";
    private static final String UID = "uid";
    private static final String SID = "objectSid";
    private static final String PRIMARY_GROUP = "primaryGroupID";

    /**
     * The maximum length of a password. An LDAP server closes the connection if a password is huge,
     * and this node would then treat the server as unavailable.
     */
    private static final int PASSWORD_MAX = 1024;

    /**
     * The result codes with which servers reject a wrong password, or a locked or disabled account.
     */
    private static final Set<ResultCode> REFUSALS =
            Set.of(
                    ResultCode.INVALID_CREDENTIALS,
                    ResultCode.INAPPROPRIATE_AUTHENTICATION,
                    ResultCode.CONSTRAINT_VIOLATION,
                    ResultCode.UNWILLING_TO_PERFORM);

    /**
     * The result codes for a search that finds too many entries, or that the server rejects as too
     * broad.
     */
    private static final Set<ResultCode> TOO_WIDE =
            Set.of(
                    ResultCode.SIZE_LIMIT_EXCEEDED,
                    ResultCode.TIME_LIMIT_EXCEEDED,
                    ResultCode.ADMIN_LIMIT_EXCEEDED,
                    ResultCode.UNWILLING_TO_PERFORM);

    private final LdapSettings settings;
    private final Findings findings;
    private final LdapServers servers;

    /**
     * Creates the directory, without connecting.
     *
     * @throws IOException if the trusted certificates cannot be read
     */
    public LdapDirectory(LdapSettings settings, Findings findings) throws IOException {
        this.settings = settings;
        this.findings = findings;
        this.servers =
                new LdapServers(settings.servers(), findings, DefaultNameResolver.getInstance());
    }

    @Override
    public Optional<Person> authenticate(String name, String password) {
        // Reject an empty password, because such a bind is anonymous and may succeed for any name
        // (RFC 4513, 5.1.2). Reject NUL too, because servers written in C may cut the password at
        // that character.
        return password.isEmpty() || password.contains("\0") || password.length() > PASSWORD_MAX
                ? Optional.empty()
                : servers.ask(connection -> authenticate(connection, name, password));
    }

    private Optional<Person> authenticate(LDAPConnection connection, String name, String password)
            throws LDAPException {
        Optional<Entry> found = find(connection, name);
        if (found.isEmpty()) {
            requireNameAttribute(connection);
            return Optional.empty();
        }
        Entry user = found.get();
        List<String> names = values(user, settings.nameAttribute());
        if (names.isEmpty()) {
            throw new LDAPException(
                    ResultCode.NO_SUCH_ATTRIBUTE,
                    "the account in nacos.core.auth.ldap.userDn has no permission to read the"
                            + " attribute "
                            + settings.nameAttribute());
        }
        // Require the exact user name, ignoring only case. An LDAP server also finds "bob" under
        // spellings such as " bob". Failed logins are limited for each spelling, so every new
        // spelling would give an attacker more password guesses.
        if (names.stream().noneMatch(name::equalsIgnoreCase)
                || !binds(connection, user, password)) {
            return Optional.empty();
        }
        return Optional.of(new Person(user.getDN(), names, roles(connection, user)));
    }

    @Override
    public boolean isNameOf(String name, Person person) {
        return servers.ask(connection -> find(connection, name))
                .filter(entry -> entry.getDN().equals(person.id()))
                .isPresent();
    }

    @Override
    public Set<String> roles() {
        return settings.groups().stream().map(Group::role).collect(Collectors.toSet());
    }

    @Override
    public Duration timeout() {
        return settings.servers().timeout();
    }

    private Optional<Entry> find(LDAPConnection connection, String name) throws LDAPException {
        String attribute = settings.nameAttribute();
        Filter filter = Filter.createEqualityFilter(attribute, name);
        String[] returned = {attribute, UID, MEMBER_OF, SID, PRIMARY_GROUP};
        var search = new SearchRequest(settings.base(), SearchScope.SUB, filter, returned);
        search.setSizeLimit(1);
        try {
            List<SearchResultEntry> entries =
                    Objects.requireNonNull(connection.search(search).getSearchEntries());
            if (entries.size() <= 1) {
                return entries.stream().map(Entry.class::cast).findFirst();
            }
        } catch (LDAPSearchException e) {
            if (!e.getResultCode().equals(ResultCode.SIZE_LIMIT_EXCEEDED)) {
                throw e;
            }
        }
        LOG.warn(
                "the login was refused, because several LDAP entries have the same name: {}={}",
                attribute,
                name);
        return Optional.empty();
    }

    /**
     * Throws an exception if the attribute that is configured for login names does not exist in any
     * LDAP entry. Without this check, a typo in that setting would make every user look unknown.
     */
    private void requireNameAttribute(LDAPConnection connection) throws LDAPException {
        String attribute = settings.nameAttribute();
        Filter filter = Filter.createPresenceFilter(attribute);
        var search = new SearchRequest(settings.base(), SearchScope.SUB, filter, NO_ATTRIBUTES);
        search.setSizeLimit(1);
        try {
            if (connection.search(search).getEntryCount() > 0) {
                return;
            }
        } catch (LDAPSearchException e) {
            if (TOO_WIDE.contains(e.getResultCode())) {
                return;
            }
            throw e;
        }
        throw new LDAPException(
                ResultCode.NO_SUCH_ATTRIBUTE,
                "the LDAP search below nacos.core.auth.ldap.basedc found no entry with a readable"
                        + " attribute named "
                        + attribute
                        + "; check the attribute name in nacos.core.auth.ldap.filter.prefix");
    }

    private static boolean binds(LDAPConnection connection, Entry user, String password)
            throws LDAPException {
        try {
            var policy = new DraftBeheraLDAPPasswordPolicy10RequestControl();
            BindResult result =
                    connection.bind(new SimpleBindRequest(user.getDN(), password, policy));
            if (mustChangePassword(result)) {
                LOG.warn(
                        "this user cannot log in until the password is changed on the LDAP server:"
                                + " {}",
                        user.getDN());
                return false;
            }
            return true;
        } catch (LDAPException e) {
            if (REFUSALS.contains(e.getResultCode())) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Returns whether the user must change the password before logging in. A successful bind does
     * not rule this out: after an administrator has reset a password, the bind succeeds, but the
     * server allows only a password change.
     */
    private static boolean mustChangePassword(BindResult result) throws LDAPException {
        var policy = DraftBeheraLDAPPasswordPolicy10ResponseControl.get(result);
        return (policy != null && policy.getErrorType() != null)
                || PasswordExpiredControl.get(result) != null;
    }

    private Set<String> roles(LDAPConnection connection, Entry user) throws LDAPException {
        Set<String> roles = new TreeSet<>();
        if (!settings.groups().isEmpty()) {
            // Switch to the search account, because the user may not be allowed to read groups.
            servers.bindForSearch(connection);
        }
        for (Group group : settings.groups()) {
            if (namesGroup(user, group) || listsMember(connection, group, user)) {
                roles.add(group.role());
            }
        }
        return roles;
    }

    /** Returns whether the user's memberOf attribute lists the group, as in Active Directory. */
    private static boolean namesGroup(Entry user, Group group) throws LDAPException {
        for (String dn : values(user, MEMBER_OF)) {
            if (DN.equals(dn, group.dn())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the group's entry lists the user, or is the user's primary group. It supports
     * groupOfNames, groupOfUniqueNames and posixGroup.
     */
    private boolean listsMember(LDAPConnection connection, Group group, Entry user)
            throws LDAPException {
        List<Filter> ways = new ArrayList<>();
        ways.add(Filter.createEqualityFilter("member", user.getDN()));
        ways.add(Filter.createEqualityFilter("uniqueMember", user.getDN()));
        values(user, UID).forEach(uid -> ways.add(Filter.createEqualityFilter("memberUid", uid)));
        primaryGroupSid(user).ifPresent(sid -> ways.add(Filter.createEqualityFilter(SID, sid)));
        Filter filter = Filter.createORFilter(ways);
        var search = new SearchRequest(group.dn(), SearchScope.BASE, filter, NO_ATTRIBUTES);
        try {
            boolean isMember = connection.search(search).getEntryCount() > 0;
            findings.withdraw(FindingKind.LDAP_GROUP_MISSING, group.dn());
            return isMember;
        } catch (LDAPSearchException e) {
            if (!e.getResultCode().equals(ResultCode.NO_SUCH_OBJECT)
                    && !e.getResultCode().equals(ResultCode.REFERRAL)) {
                throw e;
            }
            findings.report(
                    FindingKind.LDAP_GROUP_MISSING.at(group.dn()).with("role", group.role()));
            return false;
        }
    }

    /**
     * Returns the security identifier (SID) of the user's primary group in Active Directory. It is
     * needed because the attributes memberOf and member do not show membership in the primary
     * group. The group's SID is the user's SID with the last four bytes replaced by the group id.
     */
    private static Optional<byte[]> primaryGroupSid(Entry user) {
        byte[] own = user.getAttributeValueBytes(SID);
        Long group = user.getAttributeValueAsLong(PRIMARY_GROUP);
        if (own == null || group == null || own.length < Integer.BYTES) {
            return Optional.empty();
        }
        byte[] sid = own.clone();
        ByteBuffer.wrap(sid)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(sid.length - Integer.BYTES, group.intValue());
        return Optional.of(sid);
    }

    private static List<String> values(Entry entry, String attribute) {
        return entry.hasAttribute(attribute)
                ? Stream.of(entry.getAttributeValues(attribute)).sorted().toList()
                : List.of();
    }
}
