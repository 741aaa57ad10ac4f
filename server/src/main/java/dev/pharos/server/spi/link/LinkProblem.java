package dev.pharos.server.spi.link;

import dev.pharos.core.model.Phrase;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Something that a link has not copied, with the reason.
 *
 * @param item the namespace, service, instance or configuration
 * @param detail the message of the side that has refused a request, or an empty string
 */
public record LinkProblem(Kind kind, Phrase item, Phrase detail) {
    /** Creates a problem of one service, instance or configuration. */
    public LinkProblem(Kind kind, String name, Phrase detail) {
        this(kind, Phrase.of(name), detail);
    }

    /** The reasons. They are sent to other nodes by name, so do not rename the constants. */
    public enum Kind {
        UNREADABLE_THERE("it cannot be read on the other side: {detail}", "无法从对端读取：{detail}"),
        CONFIGS_FAILED("the link cannot copy configurations now: {detail}", "链接目前无法复制配置：{detail}"),
        REFUSED_THERE("the other side refuses the copy: {detail}", "对端拒绝该副本：{detail}"),
        REFUSED_HERE("this cluster refuses the copy: {detail}", "本集群拒绝该副本：{detail}"),
        PROTECTED(
                "the namespace is protected in this cluster. To let the link write there, set"
                        + " --local-user to a user who has an exempt role, and who may write to all"
                        + " namespaces of the link",
                "该命名空间在本集群受保护。如需允许链接写入，请将 --local-user 设为拥有豁免角色、且对链接的所有命名空间都有写权限的用户"),
        CHANGED_HERE(
                "this cluster has its own version, so the link keeps it. Make both sides equal,"
                        + " or run pharos link overwrite to take the version of the other side",
                "本集群有自己的版本，链接未覆盖。请使两端一致，或执行 pharos link overwrite 采用对端的版本"),
        CHANGED_THERE(
                "the other side has its own version, so the link keeps it. Make both sides"
                        + " equal, or run pharos link overwrite to send the version of this"
                        + " cluster",
                "对端有自己的版本，链接未覆盖。请使两端一致，或执行 pharos link overwrite 发送本集群的版本"),
        REMOVED_HERE(
                "it was removed in this cluster, but the other side still has it. Remove it there"
                        + " too, or run pharos link overwrite to copy it again",
                "已在本集群删除，但对端仍存在。请在对端也删除，或执行 pharos link overwrite 重新复制"),
        REMOVED_THERE(
                "it was removed on the other side, but this cluster still has it. Remove it here"
                        + " too, or run pharos link overwrite to copy it again",
                "已在对端删除，但本集群仍存在。请在本集群也删除，或执行 pharos link overwrite 重新复制"),
        MANY_REMOVED(
                "many configurations have disappeared from the source at once, so the link keeps"
                        + " this copy. If the removal was intended, run pharos link overwrite",
                "源端有大量配置同时消失，链接保留了该副本。如确属有意删除，请执行 pharos link overwrite"),
        SECRET(
                "this cluster stores it encrypted, but the other side may store it unencrypted. To"
                        + " copy it anyway, set --send-secrets",
                "本集群加密存储该配置，而对端可能以明文存储。如仍需复制，请设置 --send-secrets"),
        ONLY_HERE(
                "it exists only in this cluster, and the link copies no configurations to the other"
                        + " side",
                "仅存在于本集群，而链接不向对端复制配置"),
        ONLY_THERE(
                "it exists only on the other side, and the link copies no configurations from"
                        + " there",
                "仅存在于对端，而链接不从对端复制配置");

        private final String english;
        private final String chinese;

        Kind(String english, String chinese) {
            this.english = english;
            this.chinese = chinese;
        }

        /**
         * Returns whether an operator should act. A configuration that only the target side has is
         * normal.
         */
        public boolean needsAction() {
            return this != ONLY_HERE && this != ONLY_THERE;
        }

        /** Returns whether {@link LinkControl#overwrite} resolves the problem. */
        public boolean canOverwrite() {
            return List.of(CHANGED_HERE, CHANGED_THERE, REMOVED_HERE, REMOVED_THERE, MANY_REMOVED)
                    .contains(this);
        }
    }

    /** Returns the number of problems that need action. */
    public static int countActionable(Collection<LinkProblem> all) {
        return (int) all.stream().filter(one -> one.kind.needsAction()).count();
    }

    /** Returns the problems to show. The problems that need action come first. */
    public static List<LinkProblem> first(Collection<LinkProblem> all) {
        Comparator<LinkProblem> order =
                Comparator.comparing((LinkProblem one) -> !one.kind.needsAction())
                        .thenComparing(one -> one.item.english());
        return all.stream().sorted(order).limit(LinkStatus.LISTED_MAX).toList();
    }

    public Phrase reason() {
        return new Phrase(
                kind.english.replace("{detail}", detail.english()),
                kind.chinese.replace("{detail}", detail.chinese()));
    }
}
