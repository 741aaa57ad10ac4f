package dev.pharos.server.spi.link;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.spi.JsonWord;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Something that a link has not copied, with the reason.
 *
 * @param item the namespace, service, instance or configuration
 * @param detail the message of the side that has refused a request, or an empty phrase
 * @param needsAction whether an operator should act. The other problems are only listed.
 * @param canOverwrite whether an overwrite resolves the problem
 */
public record LinkProblem(
        @JsonProperty("code") Kind kind,
        Phrase item,
        @JsonIgnore Phrase detail,
        Phrase reason,
        boolean needsAction,
        boolean canOverwrite) {
    /** Creates a problem. The item is a phrase, or anything whose text is its name. */
    public LinkProblem(Kind kind, Object item, Phrase detail) {
        this(
                kind,
                Phrase.of(item),
                detail,
                kind.reason.with("detail", detail),
                kind.needsAction(),
                kind.canOverwrite());
    }

    /** Returns the name by which the status and the log file refer to an instance. */
    public static String nameOf(ServiceName service, Instance.Address address) {
        return service + " " + address.ip() + ":" + address.port();
    }

    /** The reasons. They are sent to other nodes by name, so do not rename the constants. */
    public enum Kind implements JsonWord {
        UNREADABLE_THERE(new Phrase("it cannot be read on the other side: {detail}")),
        CONFIGS_FAILED(new Phrase("the link cannot copy configurations now: {detail}")),
        REFUSED_THERE(new Phrase("the other side refuses the copy: {detail}")),
        REFUSED_HERE(new Phrase("this cluster refuses the copy: {detail}")),
        PROTECTED(
                new Phrase(
                        "the namespace is protected in this cluster. To let the link write there,"
                                + " set"
                                + " --local-user to a user who has an exempt role, and who may"
                                + " write to all"
                                + " namespaces of the link")),
        CHANGED_HERE(
                new Phrase(
                        "this cluster has its own version, so the link keeps it. Make both sides"
                                + " equal,"
                                + " or run pharos link overwrite to take the version of the other"
                                + " side")),
        CHANGED_THERE(
                new Phrase(
                        "the other side has its own version, so the link keeps it. Make both sides"
                                + " equal, or run pharos link overwrite to send the version of this"
                                + " cluster")),
        REMOVED_HERE(
                new Phrase(
                        "it was removed in this cluster, but the other side still has it. Remove it"
                                + " there"
                                + " too, or run pharos link overwrite to copy it again")),
        REMOVED_THERE(
                new Phrase(
                        "it was removed on the other side, but this cluster still has it. Remove it"
                                + " here"
                                + " too, or run pharos link overwrite to copy it again")),
        MANY_REMOVED(
                new Phrase(
                        "many configurations have disappeared from the source at once, so the link"
                                + " keeps"
                                + " this copy. If the removal was intended, run pharos link"
                                + " overwrite")),
        SECRET(
                new Phrase(
                        "this cluster stores it encrypted, but the other side may store it"
                                + " unencrypted. To"
                                + " copy it anyway, set --send-secrets")),
        ONLY_HERE(
                new Phrase(
                        "it exists only in this cluster, and the link copies no configurations to"
                                + " the other"
                                + " side")),
        ONLY_THERE(
                new Phrase(
                        "it exists only on the other side, and the link copies no configurations"
                                + " from"
                                + " there")),
        @JsonEnumDefaultValue
        COPY_FAILED(new Phrase("the link could not copy it, and tries again: {detail}")),
        CALLS_DIFFER(
                new Phrase(
                        "{detail}. The instance may be registered on both sides, or the sides may"
                                + " have different health checks or protection thresholds")),
        EDIT_REFUSED(
                new Phrase(
                        "somebody has edited this copy on the other side. The link keeps the edit,"
                                + " and does not change the original. Make the same change to the"
                                + " original in this cluster, or run pharos link overwrite to"
                                + " discard the edit")),
        EDIT_UNDONE(
                new Phrase(
                        "somebody has changed or deleted this copy, or an earlier instance at its"
                                + " address."
                                + " The link has restored the values of the original. Make such"
                                + " changes to"
                                + " the original")),
        GRAY_DIFFERS(
                new Phrase(
                        "the two sides have different gray releases. The link copies only the"
                                + " releases by"
                                + " address, and only from the source. If no other problem names"
                                + " this"
                                + " configuration, end the release that only the target has, or"
                                + " make the"
                                + " releases by tag equal")),
        GRAY_UNKNOWN(
                new Phrase(
                        "the other side does not reveal its gray releases, or those by tag, so the"
                                + " link"
                                + " cannot compare them")),
        LOGIN_OUTDATED(
                new Phrase(
                        "{detail}. The link works only until it must log in again. Set the password"
                                + " with"
                                + " pharos link change and --user")),
        DETAILS_DIFFER(
                new Phrase(
                        "the content is equal, but the type, the description or the tags differ. To"
                                + " copy"
                                + " them too, run pharos link overwrite"));

        @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
        private final Phrase reason;

        Kind(Phrase reason) {
            this.reason = reason;
        }

        public LinkProblem at(Object item) {
            return at(item, Phrase.EMPTY);
        }

        public LinkProblem at(Object item, Phrase detail) {
            return new LinkProblem(this, item, detail);
        }

        /** Returns a problem of one instance. */
        public LinkProblem at(ServiceName service, Instance.Address address, Phrase detail) {
            return at(nameOf(service, address), detail);
        }

        /** A configuration that only the target side has is normal, for example. */
        private boolean needsAction() {
            return !List.of(
                            ONLY_HERE,
                            ONLY_THERE,
                            EDIT_UNDONE,
                            GRAY_UNKNOWN,
                            LOGIN_OUTDATED,
                            DETAILS_DIFFER)
                    .contains(this);
        }

        private boolean canOverwrite() {
            return List.of(
                            CHANGED_HERE,
                            CHANGED_THERE,
                            REMOVED_HERE,
                            REMOVED_THERE,
                            MANY_REMOVED,
                            EDIT_REFUSED,
                            DETAILS_DIFFER)
                    .contains(this);
        }
    }

    /** Returns the number of problems that need action. */
    public static int countActionable(Collection<LinkProblem> all) {
        return (int) all.stream().filter(LinkProblem::needsAction).count();
    }

    /** Returns the problems to show. The problems that need action come first. */
    public static List<LinkProblem> first(Collection<LinkProblem> all) {
        Comparator<LinkProblem> order =
                Comparator.comparing((LinkProblem one) -> !one.needsAction)
                        .thenComparing(one -> one.item.english());
        return all.stream().sorted(order).distinct().limit(LinkStatus.LISTED_MAX).toList();
    }

    /** Returns the problem that an item cannot be read on the other side. */
    public static LinkProblem unreadable(Object item, Exception cause) {
        return Kind.UNREADABLE_THERE.at(item, Phrase.messageOf(cause));
    }
}
