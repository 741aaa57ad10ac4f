package dev.pharos.server.service.review;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.service.config.edit.WriteGuard;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.state.SubjectMachine;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Enforces the write protection and the syntax check of namespaces for writes without a change
 * request. These settings also apply if the replicated log has lost them and only their copy in the
 * database remains.
 *
 * @param takesWrites returns whether the replicated log has a leader and accepts writes
 */
public record NamespaceGuard(ReviewLog log, SafeguardCopy copy, BooleanSupplier takesWrites)
        implements WriteGuard {

    @Override
    public boolean isProtected(Namespace namespace) {
        return log.stateMachine().view().isProtected(namespace)
                || isLost(Safeguard.Kind.PROTECTION, namespace);
    }

    @Override
    public boolean checksSyntax(Namespace namespace) {
        return log.stateMachine().view().checksSyntax(namespace)
                || isLost(Safeguard.Kind.SYNTAX_CHECK, namespace);
    }

    boolean isLost(Safeguard.Kind kind, Namespace namespace) {
        return copy.lost().contains(new Safeguard(kind, namespace));
    }

    /**
     * Checks that the caller may change the endpoints of an MCP server or an agent. In a protected
     * namespace, this needs a role that is exempt from the protection. Throws a {@code Denied}
     * fault if the caller has no such role, and an {@code Unavailable} fault if this node cannot
     * tell yet whether the namespace is protected.
     */
    public void admitEndpoints(Caller caller, ServiceName service) {
        log.stateMachine().requireCaughtUp();

        if (!log.stateMachine().view().isProtected(service.namespace())) {
            copy.requireRead();
        }
        if (!isProtected(service.namespace())) {
            return;
        }
        Caller known = log.access().identify(caller);
        if (!isExempt(known, service.namespace())) {
            throw needsExemption(
                    new Phrase("the MCP or agent endpoints in the service {service}")
                            .with("service", service));
        }
        log.access().requireWrite(known, service);
    }

    /** Returns the error for a change that needs an exempt role. */
    private static FaultException needsExemption(Phrase object) {
        return FaultException.denied(
                new Phrase("change"),
                new Phrase(
                                "{object}: the namespace is protected. Log in as a user whose role"
                                        + " is exempt from the protection")
                        .with("object", object));
    }

    @Override
    public Caller admit(Caller caller, ConfigKey key) {
        if (!isProtected(key.namespace())) {
            return caller;
        }
        Caller known = log.access().identify(caller);
        if (!isExempt(known, key.namespace())) {
            Optional<Phrase> owner = Layouts.ownerWithoutRequests(key);
            if (owner.isPresent()) {
                throw needsExemption(owner.get());
            }
            Phrase hint = new Phrase(". If your role is exempt from the protection, log in first");
            throw FaultException.denied(
                    new Phrase("change"),
                    new Phrase(
                                    "{key} directly: the namespace is protected. Make a change"
                                            + " request in the console, with pharos config put"
                                            + " --request NOTE, or at /v3/admin/ops/request{hint}")
                            .with("key", key)
                            .with("hint", known.user().isEmpty() ? hint : ""));
        }
        log.access().requireWrite(known, key);
        return known;
    }

    /**
     * Completes when this node knows the protection and syntax check settings of all namespaces. A
     * node that is behind first catches up with the replicated log.
     *
     * <p>If the cluster has no leader, the node uses the last settings that it knows, so that
     * writes to the database still work. If it knows none, as with a new data folder, the stage
     * fails.
     */
    @Override
    public CompletionStage<Void> ready() {
        SubjectMachine<?, ?> marks = log.stateMachine();
        return marks.isUnreadable() || (marks.isBehind() && takesWrites.getAsBoolean())
                ? log.commands().log().barrier().thenCompose(_ -> copy.ready())
                : copy.ready();
    }

    /**
     * Waits until this node has caught up on change requests, namespace protections and syntax
     * check settings.
     */
    void catchUp() {
        log.catchUp();
        StageFailures.await(copy.ready());
    }

    /** Returns whether the caller may publish in a namespace without an approval. */
    boolean needsNoApproval(Caller caller, Namespace namespace) {
        return !isProtected(namespace) || isExempt(caller, namespace);
    }

    boolean isExempt(Caller caller, Namespace namespace) {
        return log.stateMachine()
                .view()
                .protections()
                .get(namespace)
                .filter(protection -> log.access().hasRole(caller, protection.exemptRoles()))
                .isPresent();
    }

    /**
     * Works like {@code AccessControl.identify}, but throws an {@code Unauthenticated} fault if the
     * namespace is protected and the caller is not logged in.
     */
    public Caller requireLogin(Caller caller, Namespace namespace) {
        Caller known = log.access().identify(caller);
        if (known.user().isEmpty() && isProtected(namespace)) {
            throw FaultException.unauthenticated(
                    new Phrase("the namespace {id} is protected: log in first")
                            .with("id", namespace.id()));
        }
        return known;
    }
}
