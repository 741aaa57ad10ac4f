package dev.pharos.server.service.config;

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
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.service.config.ConfigEdit.Keep;
import dev.pharos.server.service.config.ConfigEdit.Patch;
import dev.pharos.server.service.config.ConfigEdit.Remove;
import dev.pharos.server.service.config.ConfigEdit.Replace;
import dev.pharos.server.service.config.ConfigEdit.Resolved;
import dev.pharos.server.service.config.ConfigEdit.StopGray;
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
 * The one path for every change of a configuration: from the APIs of Nacos, the console, imports,
 * change requests, MCP servers and agents.
 *
 * <p>It checks the rights, the limits and the safeguards of the namespace. It then resolves the
 * edits against the stored versions ({@link EditRules}), and appends them with their
 * compare-and-set conditions. The log behind {@link ConfigWriter} encrypts secrets, and the history
 * of each change is its audit entry.
 *
 * <p>Fails: throws {@code Denied}; otherwise every stage with {@code FaultException}. Thread: any;
 * never blocks.
 */
public record ConfigEditor(
        NodeRuntime runtime, ConfigWriter writer, EditRules rules, LevelGate gate) {

    /**
     * A patch is tried again when another write came first, so this many writers can compete for
     * one configuration.
     */
    private static final int ATTEMPTS_MAX = 50;

    /**
     * Options of a direct write.
     *
     * @param author the user that the request names as its author; empty for the caller. Only an
     *     administrator can name another user
     * @param acceptsBlank whether a text may be blank, which Nacos 2.5.1 allows only in imports
     *     (golden 23-config-v1-import-export)
     * @param isGenerated whether Pharos has generated the text. No application loads such a text as
     *     its configuration, so its syntax is not checked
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
     * Writes edits of one namespace directly, all or none. Fails: {@code Conflict} if a condition
     * is not met.
     */
    public CompletionStage<Void> write(Caller caller, List<ConfigEdit> edits, Options options) {
        if (edits.isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        edits.forEach(edit -> writer.access().requireWrite(caller, edit.key()));
        for (ConfigEdit edit : edits) {
            Optional<Fault> fault = rules.check(edit, options.acceptsBlank());
            if (fault.isPresent()) {
                return OutcomeStages.refused(fault.get());
            }
        }
        admit(caller, edits);
        return writer.guard()
                .ready()
                .thenCompose(_ -> attempt(caller, edits, options, ATTEMPTS_MAX))
                .exceptionallyCompose(
                        failure ->
                                CompletableFuture.failedStage(
                                        withoutUnreadableMd5(caller, failure)));
    }

    /**
     * Writes edits, all or none, although their namespace may be protected. The calling service has
     * validated the edits and checked their approval.
     *
     * @param publication number of the publication of a change request; 0 for all other edits
     */
    CompletionStage<Void> writeApproved(Caller caller, List<ConfigEdit> edits, long publication) {
        return append(caller, new Author(caller.user(), caller.ip()), resolve(edits), publication);
    }

    /**
     * Checks that the caller may write directly, and returns the caller with its logged-in user.
     * Fails: throws {@code Denied}.
     */
    private Caller admit(Caller caller, List<ConfigEdit> edits) {
        Caller admitted = caller;
        for (ConfigEdit edit : edits) {
            try {
                admitted = writer.guard().admit(caller, edit.key());
            } catch (FaultException refused) {
                throw writer.logRefused(caller, edit.key(), refused);
            }
        }
        return admitted;
    }

    private CompletionStage<Void> attempt(
            Caller caller, List<ConfigEdit> edits, Options options, int attemptsLeft) {
        if (edits.stream().noneMatch(Patch.class::isInstance)) {
            return checkAndAppend(caller, edits, options);
        }
        return writer.barrier()
                .thenCompose(_ -> checkAndAppend(caller, edits, options))
                .exceptionallyCompose(
                        failure -> {
                            if (!(StageFailures.fault(failure).orElse(null)
                                            instanceof Fault.Conflict conflict)
                                    || violatesCondition(edits, conflict)) {
                                return CompletableFuture.failedStage(failure);
                            }
                            return attemptsLeft > 1
                                    ? attempt(caller, edits, options, attemptsLeft - 1)
                                    : OutcomeStages.refused(
                                            new Fault.Unavailable(
                                                    "configuration "
                                                            + conflict.key()
                                                            + " was not changed. Other writers"
                                                            + " keep changing it, or this node"
                                                            + " has not yet seen a change made by"
                                                            + " SQL",
                                                    "try again in 30 seconds"));
                        });
    }

    /**
     * Returns whether a conflict is about the caller's own condition. Other conflicts only mean
     * that a patch has to be applied again.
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
                        && writer.access().isAdmin(caller)
                        && !writer.guard().isProtected(namespace);
        Author author = new Author(namesAuthor ? options.author() : admitted.user(), admitted.ip());
        List<Resolved> resolved = resolve(edits);
        if (options.isGenerated() || !writer.guard().checksSyntax(namespace)) {
            return append(admitted, author, resolved, 0);
        }
        // Parsing a large content would block an event loop.
        return CompletableFuture.runAsync(
                        () -> resolved.forEach(edit -> requireSyntax(admitted, edit)),
                        runtime.tasks())
                .thenCompose(_ -> append(admitted, author, resolved, 0));
    }

    private void requireSyntax(Caller caller, Resolved edit) {
        Optional<SyntaxProblem> problem =
                edit instanceof Replace replace ? rules.syntaxProblem(replace) : Optional.empty();
        if (problem.isPresent()) {
            ConfigKey key = edit.key();
            Fault fault =
                    new Fault.Invalid(
                            key + " " + problem.get().place(),
                            problem.get().shownFor(key).reason(),
                            "a content that parses, because the namespace "
                                    + key.namespace().id()
                                    + " checks the syntax. To publish it anyway, make a change"
                                    + " request with --force");
            throw writer.logRefused(caller, key, new FaultException(fault));
        }
    }

    private List<Resolved> resolve(List<ConfigEdit> edits) {
        boolean needsMetadata =
                edits.stream()
                        .anyMatch(
                                edit ->
                                        edit instanceof Patch
                                                || edit.expected()
                                                        .flatMap(Expected::metadataDigest)
                                                        .isPresent());
        boolean checksMetadata =
                needsMetadata && gate.refusal(FeatureLevel.METADATA_CONDITIONS).isEmpty();
        return edits.stream().flatMap(edit -> rules.resolve(edit, checksMetadata)).toList();
    }

    private CompletionStage<Void> append(
            Caller caller, Author author, List<Resolved> edits, long publication) {
        if (publication != 0 || needsChangeSet(edits)) {
            return writer.append(caller, changeSet(author, edits, publication));
        }
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        for (Resolved edit : edits) {
            Optional<Step> step = step(edit, edit.expected(), author);
            if (step.isPresent()) {
                done = done.thenCompose(_ -> writer.append(caller, step.get()));
            }
        }
        return done;
    }

    /**
     * Returns whether edits are written as one {@link ChangeSet}. Several edits are written one by
     * one until every member can read a change set. Only a change set can check the condition of a
     * removal. So a conditional removal always uses a change set, unless a member is known to be
     * too old.
     */
    private boolean needsChangeSet(List<Resolved> edits) {
        if (edits.getFirst() instanceof Remove remove && remove.expected().isPresent()) {
            return !gate.awaitsUpgrade(FeatureLevel.REVIEW);
        }
        return edits.size() > 1 && gate.refusal(FeatureLevel.REVIEW).isEmpty();
    }

    private ChangeSet changeSet(Author author, List<Resolved> edits, long publication) {
        SortedMap<ConfigKey, String> md5s = new TreeMap<>();
        List<Step> steps = new ArrayList<>();
        for (Resolved edit : edits) {
            // Release 0.3.0 reads md5 conditions only from the change set, not from its steps.
            Optional<Expected> own =
                    edit.expected().filter(expected -> expected.metadataDigest().isPresent());
            if (own.isEmpty()) {
                edit.expected().ifPresent(expected -> md5s.put(edit.key(), expected.md5()));
            }
            step(edit, own, author).ifPresent(steps::add);
        }
        return new ChangeSet(md5s, steps, publication, runtime.millis());
    }

    private Optional<Step> step(Resolved edit, Optional<Expected> expected, Author author) {
        long now = runtime.millis();
        return switch (edit) {
            case Replace one ->
                    Optional.of(
                            new ConfigCommand.Publish(
                                    one.key(),
                                    one.content(),
                                    one.metadata(),
                                    one.gray(),
                                    expected,
                                    author,
                                    now));
            case Remove one -> Optional.of(new ConfigCommand.Remove(one.key(), author, now));
            case StopGray one ->
                    Optional.of(new ConfigCommand.RemoveGray(one.key(), one.name(), author, now));
            case Keep _ -> Optional.empty();
        };
    }

    /**
     * Hides the stored md5 from a caller that may only write. With it, that caller could confirm
     * guesses of the content.
     */
    private Throwable withoutUnreadableMd5(Caller caller, Throwable failure) {
        return StageFailures.fault(failure).orElse(null) instanceof Fault.Conflict conflict
                        && !writer.access()
                                .permits(caller, Action.READ, Resource.of(conflict.key()))
                ? new FaultException(
                        new Fault.Conflict(conflict.key(), conflict.expectedMd5(), "different"))
                : failure;
    }
}
