package dev.pharos.server.service.config.edit;

import dev.pharos.core.access.Action;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigCommand.Step;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.service.config.edit.ConfigEdit.Keep;
import dev.pharos.server.service.config.edit.ConfigEdit.Patch;
import dev.pharos.server.service.config.edit.ConfigEdit.Remove;
import dev.pharos.server.service.config.edit.ConfigEdit.Replace;
import dev.pharos.server.service.config.edit.ConfigEdit.Resolved;
import dev.pharos.server.service.config.edit.ConfigEdit.StopGray;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.state.LevelGate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Writes every change of a configuration, whether it comes from Nacos' APIs, the console, an
 * import, a change request, an MCP server or an agent.
 *
 * <p>The editor checks the caller's rights, the limits, and the namespace's write protection and
 * syntax check. It then resolves the edits against the stored versions ({@link EditRules}), and
 * appends them with their compare-and-set conditions. Secrets are encrypted later, when {@link
 * ConfigLog} passes the commands to the replicated log. The history row of each change serves as
 * its audit entry.
 *
 * <p>A {@code Denied} fault is thrown directly. All other errors fail the returned stage with a
 * {@code FaultException}. The class is thread-safe and never blocks.
 */
public record ConfigEditor(NodeRuntime runtime, ConfigLog log, EditRules rules, LevelGate gate) {

    /**
     * The maximum number of attempts to write a patch. A patch is retried when a concurrent write
     * changes the same configuration.
     */
    private static final int ATTEMPTS_MAX = 50;

    /**
     * The options for writing without a change request.
     *
     * @param author the user to record as the author, or an empty string for the caller. Only an
     *     administrator can name another user.
     * @param acceptsBlank whether a text may be blank, which Nacos 2.5.1 allows only in imports
     * @param isGenerated whether Pharos has generated the text. The syntax of such a text is not
     *     checked, because no application loads it as its configuration.
     */
    public record Options(String author, boolean acceptsBlank, boolean isGenerated) {
        public static final Options STANDARD = new Options("", false);
        public static final Options GENERATED = new Options("", false, true);

        public Options(String author, boolean acceptsBlank) {
            this(author, acceptsBlank, false);
        }
    }

    /** Writes one edit directly, without a change request. */
    public CompletionStage<Void> write(Caller caller, ConfigEdit edit, Options options) {
        return write(caller, List.of(edit), options);
    }

    /**
     * Writes edits of one namespace, without a change request. Fails with {@code Conflict} if a
     * condition is not met. If the caller expects a version, it must be the version of the edited
     * configurations.
     *
     * <p>The write is atomic.
     */
    public CompletionStage<Void> write(Caller caller, List<ConfigEdit> edits, Options options) {
        if (edits.isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        edits.forEach(edit -> log.access().requireWrite(caller, edit.key()));
        for (ConfigEdit edit : edits) {
            Optional<Fault> fault = rules.check(edit, options.acceptsBlank());
            if (fault.isPresent()) {
                return OutcomeStages.refused(fault.get());
            }
        }
        admit(caller, edits);
        return log.guard()
                .ready()
                .thenCompose(_ -> attempt(caller, edits, options, ATTEMPTS_MAX))
                .exceptionallyCompose(
                        failure ->
                                CompletableFuture.failedStage(
                                        withoutUnreadableMd5(caller, failure)));
    }

    /**
     * Writes edits, even in a protected namespace. The calling service must have validated the
     * edits and checked that they are approved.
     *
     * @param publication the number that identifies this attempt to publish a change request, or 0
     *     for all other edits
     */
    CompletionStage<Void> writeApproved(
            Caller caller, Author author, List<ConfigEdit> edits, long publication) {
        return append(caller, author, resolve(unlessChanged(caller, edits)), publication);
    }

    private List<ConfigEdit> unlessChanged(Caller caller, List<ConfigEdit> edits) {
        return caller.expected().isAny()
                ? edits
                : SeenConfigs.conditional(
                        edits,
                        caller.expected(),
                        rules.stateMachine(),
                        gate.refusal(FeatureLevel.GRAY_CONDITIONS).isEmpty());
    }

    /**
     * Checks that the caller may write without a change request, and throws a {@code Denied} fault
     * otherwise. Returns the caller with its logged-in user filled in.
     */
    private Caller admit(Caller caller, List<ConfigEdit> edits) {
        Caller admitted = caller;
        for (ConfigEdit edit : edits) {
            try {
                admitted = log.guard().admit(caller, edit.key());
            } catch (FaultException refused) {
                throw log.logRefused(caller, edit.key(), refused);
            }
        }
        return admitted;
    }

    private CompletionStage<Void> attempt(
            Caller caller, List<ConfigEdit> edits, Options options, int attemptsLeft) {
        if (edits.stream().noneMatch(Patch.class::isInstance) && caller.expected().isAny()) {
            return checkAndAppend(caller, edits, options);
        }
        var appended =
                log.barrier(caller.deadline())
                        .thenCompose(_ -> checkAndAppend(caller, edits, options));
        return appended.exceptionallyCompose(
                failure -> {
                    Fault fault = StageFailures.fault(failure).orElse(null);
                    if (!(fault instanceof Fault.Conflict conflict)
                            || violatesCondition(edits, conflict)) {
                        return CompletableFuture.failedStage(failure);
                    }
                    return attemptsLeft > 1
                            ? attempt(caller, edits, options, attemptsLeft - 1)
                            : OutcomeStages.refused(contended(conflict));
                });
    }

    private static Fault contended(Fault.Conflict conflict) {
        return new Fault.Unavailable(
                new Phrase(
                                "configuration {key} was not changed. Pharos tried several times,"
                                        + " but the stored version was always different from this"
                                        + " node's copy. Either other clients keep changing the"
                                        + " configuration, or somebody has just changed it by SQL")
                        .with("key", conflict.key()),
                new Phrase("try again in 30 seconds"));
    }

    /**
     * Returns whether the conflict violates an md5 condition that the caller has set. Such a write
     * must not be retried. Any other conflict comes from a concurrent write, and a retry may
     * succeed.
     */
    private static boolean violatesCondition(List<ConfigEdit> edits, Fault.Conflict conflict) {
        return edits.stream()
                .filter(edit -> edit.key().equals(conflict.key()))
                .flatMap(edit -> edit.expected().stream())
                .anyMatch(expected -> !expected.acceptsMd5(conflict.foundMd5()));
    }

    private CompletionStage<Void> checkAndAppend(
            Caller caller, List<ConfigEdit> edits, Options options) {
        Namespace namespace = edits.getFirst().key().namespace();
        Caller admitted = admit(caller, edits);
        boolean namesAuthor =
                !options.author().isEmpty()
                        && log.access().isAdmin(caller)
                        && !log.guard().isProtected(namespace);
        Author author =
                admitted.author(
                        namesAuthor ? options.author() : log.access().identify(admitted).user());
        List<Resolved> resolved = resolve(unlessChanged(caller, edits));
        if (options.isGenerated() || !log.guard().checksSyntax(namespace)) {
            return append(admitted, author, resolved, 0);
        }
        // Check the syntax on another thread, because parsing a large text would block the event
        // loop.
        return CompletableFuture.runAsync(
                        () -> resolved.forEach(edit -> requireSyntax(admitted, edit)),
                        runtime.tasks())
                .thenCompose(_ -> append(admitted, author, resolved, 0));
    }

    private void requireSyntax(Caller caller, Resolved edit) {
        Optional<Fault> fault = syntaxFault(edit);
        if (fault.isPresent()) {
            throw log.logRefused(caller, edit.key(), new FaultException(fault.get()));
        }
    }

    /** Returns why the syntax check of its namespace would refuse a direct write of this edit. */
    public Optional<Fault> syntaxRefusal(ConfigEdit edit) {
        return log.guard().checksSyntax(edit.key().namespace())
                ? rules.resolve(edit).flatMap(one -> syntaxFault(one).stream()).findFirst()
                : Optional.empty();
    }

    private Optional<Fault> syntaxFault(Resolved edit) {
        ConfigKey key = edit.key();
        Optional<SyntaxProblem> found =
                edit instanceof Replace replace ? rules.syntaxProblem(replace) : Optional.empty();
        Phrase expected =
                new Phrase(
                                "a content that parses, because the namespace {id}"
                                        + " checks the syntax. To publish it anyway,"
                                        + " create a change request with --force")
                        .with("id", key.namespace().id());
        return found.map(
                problem ->
                        new Fault.Invalid(
                                Phrase.of(key + " ").plus(problem.place()),
                                problem.shownFor(key).reasonText(),
                                expected));
    }

    private List<Resolved> resolve(List<ConfigEdit> edits) {
        return edits.stream().flatMap(rules::resolve).toList();
    }

    private CompletionStage<Void> append(
            Caller caller, Author author, List<Resolved> edits, long publication) {
        if (publication != 0 || needsChangeSet(edits)) {
            return log.append(caller, changeSet(author, edits, publication));
        }
        Resolved only = edits.getFirst();
        return step(only, only.expected(), author, now())
                .map(step -> log.append(caller, step))
                .orElseGet(() -> CompletableFuture.completedStage(null));
    }

    /** Several edits must be atomic, and a compare-and-set removal works only in a change set. */
    private static boolean needsChangeSet(List<Resolved> edits) {
        return edits.size() > 1
                || (edits.getFirst() instanceof Remove remove && remove.expected().isPresent());
    }

    private ChangeSet changeSet(Author author, List<Resolved> edits, long publication) {
        SortedMap<ConfigKey, String> md5s = new TreeMap<>();
        List<Step> steps = new ArrayList<>();
        // All steps get one time, so that a rollback to any time never splits the set.
        long now = now();
        for (Resolved edit : edits) {
            // The map "md5s" takes each condition that checks only the md5 of a main version.
            boolean isGray = edit instanceof Replace replace && replace.gray().isPresent();
            Optional<Expected> own =
                    edit.expected()
                            .filter(expected -> isGray || expected.metadataDigest().isPresent());
            if (own.isEmpty()) {
                edit.expected().ifPresent(expected -> md5s.put(edit.key(), expected.md5()));
            }
            step(edit, own, author, now).ifPresent(steps::add);
        }
        return new ChangeSet(md5s, steps, publication, now);
    }

    private long now() {
        return rules.stateMachine().clock().millis();
    }

    private static Optional<Step> step(
            Resolved edit, Optional<Expected> expected, Author author, long now) {
        ConfigKey key = edit.key();
        return switch (edit) {
            case Replace one ->
                    Optional.of(
                            new ConfigCommand.Publish(
                                    key,
                                    one.content(),
                                    one.metadata(),
                                    one.gray(),
                                    expected,
                                    author,
                                    now));
            case Remove _ -> Optional.of(new ConfigCommand.Remove(key, author, now));
            case StopGray one ->
                    Optional.of(
                            new ConfigCommand.RemoveGray(key, one.name(), expected, author, now));
            case Keep _ -> Optional.empty();
        };
    }

    /**
     * Removes the stored md5 from a conflict error if the caller may write but not read the
     * configuration. With the md5, the caller could check guesses about the content.
     */
    private Throwable withoutUnreadableMd5(Caller caller, Throwable failure) {
        return StageFailures.fault(failure).orElse(null) instanceof Fault.Conflict conflict
                        && !log.access().permits(caller, Action.READ, Resource.of(conflict.key()))
                ? new FaultException(
                        new Fault.Conflict(conflict.key(), conflict.expectedMd5(), "different"))
                : failure;
    }
}
