package dev.pharos.server.service.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.link.configs.ConfigPlan;
import dev.pharos.server.service.link.configs.LocalConfigs;
import dev.pharos.server.service.link.side.LinkSession;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.Survey;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a change that would make a link delete, overwrite or disclose configurations. The refusal
 * names them, so that the operator can confirm the change. All methods block.
 */
record LinkRisks(ThisSide here) {
    private static final int NAMED_MAX = 50;

    /**
     * Throws if the new direction of a link would delete or overwrite configurations.
     *
     * @param known the problems that the running link reports
     */
    void checkTurn(LinkView.Entry changed, List<LinkProblem> known) {
        Link link = changed.link();
        Phrase target =
                link.configs().direction().imports()
                        ? new Phrase("in this cluster")
                        : new Phrase("at {link}").with("link", link.name());
        ConfigPlan plan;
        try (OtherSide other = LinkSession.connect(here, link)) {
            Survey survey = Survey.take(here, other, link, other.namespacesOfServices());
            plan = ConfigPlan.preview(here, other, changed, survey);
        } catch (IOException e) {
            throw unconfirmed(link, List.of(unknown(target, Phrase.messageOf(e))));
        }
        List<Phrase> risks = new ArrayList<>();
        Phrase deletes = new Phrase("the new direction would delete {names} {target}");
        describe(deletes, plan.losses(ConfigPlan.Action.REMOVE), target).ifPresent(risks::add);
        Phrase overwrites = new Phrase("the new direction would overwrite {names} {target}");
        describe(overwrites, plan.losses(ConfigPlan.Action.COPY), target).ifPresent(risks::add);
        Phrase replaces =
                new Phrase(
                        "the next change of {names} would replace their different type,"
                                + " description or tags {target}");
        List<Phrase> withOtherDetails =
                known.stream()
                        .filter(one -> one.kind() == Kind.DETAILS_DIFFER)
                        .map(LinkProblem::item)
                        .toList();
        describe(replaces, withOtherDetails, target).ifPresent(risks::add);
        plan.unreadable().stream()
                .findFirst()
                .ifPresent(one -> risks.add(unknown(target, one.detail())));
        if (!risks.isEmpty()) {
            throw unconfirmed(link, risks);
        }
    }

    private static Phrase unknown(Phrase target, Phrase reason) {
        return new Phrase(
                        "the link cannot check what the new direction would delete or overwrite"
                                + " {target} ({reason})")
                .with("target", target)
                .with("reason", reason);
    }

    /** Throws if a link holds back secrets that it would send if they were not encrypted. */
    void checkDecryption(LinkView.Entry entry) {
        Link link = entry.link();
        LocalConfigs local = new LocalConfigs(here, link);
        List<ConfigKey> secrets =
                here.configState().storedCiphers().keySet().stream()
                        .filter(
                                key ->
                                        link.configs().direction().exports()
                                                && link.scope().includes(key.namespace())
                                                && local.holdsBack(key))
                        .filter(key -> !local.isKnownThere(entry, key))
                        .sorted()
                        .toList();
        Phrase text =
                new Phrase(
                        "the link holds back {names} only because of the encryption, and would now"
                                + " send these secrets to {target}");
        Optional<Phrase> risk = describe(text, secrets, Phrase.of(link.name()));
        if (risk.isPresent()) {
            throw unconfirmed(link, List.of(risk.get()));
        }
    }

    private static Optional<Phrase> describe(Phrase text, List<?> keys, Phrase place) {
        Phrase names = Phrase.list(keys.subList(0, Math.min(keys.size(), NAMED_MAX)));
        Phrase all =
                keys.size() > NAMED_MAX
                        ? new Phrase("{names} and {count} more")
                                .with("names", names)
                                .with("count", keys.size() - NAMED_MAX)
                        : names;
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of(text.with("names", all).with("target", place));
    }

    private static FaultException unconfirmed(Link link, List<Phrase> risks) {
        Phrase reason =
                new Phrase(
                                "{risks}. Nothing was changed. To go on anyway, confirm the change"
                                        + " (on the command line, add --force)")
                        .with("risks", Phrase.clauses(risks));
        return FaultException.failedPrecondition(
                Fault.Topic.UNCONFIRMED,
                new Phrase("that affects the link {link}").with("link", link.name()),
                reason);
    }
}
