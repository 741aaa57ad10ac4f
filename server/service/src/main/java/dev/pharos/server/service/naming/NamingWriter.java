package dev.pharos.server.service.naming;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PersistentCommand.Persist;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.service.memory.MemoryGauge;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.PendingRequests;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Appends changes of services and instances to the ephemeral or the durable command log. It first
 * checks that there is enough memory, and that the client does not exceed the memory limit for one
 * client. Writes that are replicated from other nodes bypass this class, and are never refused.
 *
 * <p>Errors fail the returned stage with a {@code FaultException}. The class is thread-safe and
 * never blocks.
 */
public final class NamingWriter {
    /**
     * A client that registers again after a reconnect may use memory up to this percentage of the
     * normal limit. It needs the extra room because its old registrations still use memory until
     * they are removed.
     */
    private static final int RECONNECT_PERCENT = 110;

    private final EphemeralCommandLog ephemeral;
    private final MemoryGauge gauge;
    private final CommandWriter commands;
    private final ReplacedMemory replaced;
    private final ClientMemoryShares shares;
    private final PendingRequests requests;
    private final NamingStateMachine stateMachine;
    private volatile BiConsumer<Caller, ServiceName> guard = (_, _) -> {};
    private volatile BooleanSupplier logsConditions = () -> true;

    /**
     * The memory limits for naming.
     *
     * @param key the name of the setting for the total limit
     * @param share the limit for each client
     */
    public record Limits(String key, long bytes, Share share) {}

    /**
     * The memory limit for one client, as a percentage of the total limit for naming data. It is
     * enforced only while the total limit is nearly reached.
     *
     * @param key the name of the setting for this percentage
     */
    public record Share(String key, int percent) {}

    /**
     * The memory that a registration needs.
     *
     * @param replaced supplies the size of the existing data that the registration overwrites
     * @param client the client's address
     */
    private record Addition(long bytes, LongSupplier replaced, String client) {
        boolean grows() {
            return replaced.getAsLong() < bytes;
        }
    }

    public NamingWriter(
            EphemeralCommandLog ephemeral,
            CommandLog durable,
            NamingStateMachine stateMachine,
            Limits limits,
            MemoryMonitor memory,
            AccessControl access) {
        this.commands = new CommandWriter(durable, access, new DecisionLog("naming"));
        this.ephemeral = ephemeral;
        this.stateMachine = stateMachine;
        this.requests = stateMachine.requests();
        this.gauge =
                memory.addGauge(
                        new MemoryGauge.Kind(
                                "registry", new Phrase("services and instances"), limits.key()),
                        stateMachine::bytes,
                        () -> Math.min(limits.bytes(), memory.clusterLimits().naming()));

        this.replaced = new ReplacedMemory(stateMachine);
        this.shares =
                new ClientMemoryShares(gauge, stateMachine, memory.findings(), limits.share());
        memory.addCheck(shares::check);
    }

    AccessControl access() {
        return commands.access();
    }

    DecisionLog decisions() {
        return commands.decisions();
    }

    /**
     * Sets an additional check that runs after the permission check for each change of a service.
     * The check refuses a change by throwing a {@code FaultException}.
     */
    public void setGuard(BiConsumer<Caller, ServiceName> check) {
        guard = check;
    }

    /** Throws a {@code Denied} fault unless the caller may change the service. */
    void requireWrite(Caller caller, ServiceName service) {
        access().requireWrite(caller, service);
        guard.accept(caller, service);
    }

    /** Refuses an edit if one of its targets is a link's copy, and names the original. */
    void requireOriginals(ServiceName service, List<Instance.Address> targets) {
        for (Instance.Address target : targets) {
            Instance listed =
                    stateMachine.view(service).flatMap(view -> view.find(target)).orElse(null);
            if (listed != null && CopyMark.isOfLink(listed)) {
                throw FaultException.failedPrecondition(
                        Fault.Topic.INSTANCE,
                        target.ip() + ":" + target.port(),
                        new Phrase(
                                        "it is a link's copy, so it cannot be edited here. Edit"
                                                + " the original in the service {service}"
                                                + " at {origin}")
                                .with("service", service)
                                .with(
                                        "origin",
                                        listed.metadata().getOrDefault(CopyMark.ORIGIN_KEY, "")));
            }
        }
    }

    /**
     * Works like {@link #requireWrite}, for the heartbeat of a registered instance. Accepts the
     * heartbeat while the guard cannot decide, because the instance would otherwise expire.
     */
    void requireRenewal(Caller caller, ServiceName service) {
        access().requireWrite(caller, service);
        try {
            guard.accept(caller, service);
        } catch (FaultException refused) {
            if (!(refused.fault() instanceof Fault.Unavailable)) {
                throw refused;
            }
        }
    }

    /**
     * Appends a caller's command for ephemeral instances, and writes the caller and the outcome to
     * the log file.
     */
    CompletionStage<Void> append(Caller caller, EphemeralCommand command) {
        CompletionStage<Void> done =
                requests.during(
                        caller,
                        command,
                        () ->
                                command instanceof Register register
                                                && !register.instances().isEmpty()
                                        ? register(caller, register)
                                        : append(command));
        return decisions().logOutcome(caller, command::line, done);
    }

    /**
     * Appends a caller's command that changes persistent naming data. It also checks the caller's
     * rights, writes a line to the log file, and records an audit entry.
     */
    public CompletionStage<Void> append(Caller caller, PersistentCommand command) {
        return commands.append(
                caller,
                command,
                () -> requests.during(caller, command, () -> appendIfUnchanged(caller, command)));
    }

    private CompletionStage<Void> appendIfUnchanged(Caller caller, PersistentCommand command) {
        if (caller.expected().isAny() || !(command instanceof PersistentCommand.OfService change)) {
            return admit(caller, command, command);
        }
        var conditional = new PersistentCommand.IfUnchanged(caller.expected(), change);
        return commands.log()
                .barrier(caller.deadline())
                .thenCompose(_ -> OutcomeStages.of(stateMachine.check(conditional)))
                .thenCompose(
                        _ ->
                                admit(
                                        caller,
                                        command,
                                        logsConditions.getAsBoolean() ? conditional : command));
    }

    /**
     * While {@code test} is false, a member cannot read conditions in the log. Only this node then
     * compares the versions, so it can miss a simultaneous write.
     */
    public void logConditionsIf(BooleanSupplier test) {
        logsConditions = test;
    }

    /**
     * Appends a command that needs no additional memory. Fails if the command log or the state
     * machine refuses the command.
     */
    CompletionStage<Void> append(EphemeralCommand command) {
        switch (command) {
            case Register withdrawn -> shares.register(withdrawn.client(), withdrawn.service(), 0);
            case Deregister gone -> shares.register(gone.client(), gone.service(), 0);
            case Disconnect ended -> shares.removeConnection(ended.client());
            case EphemeralCommand.Renew _, EphemeralCommand.Sweep _ -> {}
        }
        return OutcomeStages.of(ephemeral.append(command));
    }

    /**
     * Appends a command that changes persistent naming data. Fails with {@code Unavailable} if
     * there is not enough memory. It also fails if the replicated log or the state machine refuses
     * the command.
     */
    CompletionStage<Void> append(PersistentCommand command, Deadline deadline) {
        return gauge.admit(
                command.bytes(),
                () -> replaced.of(command),
                () -> OutcomeStages.of(commands.log().append(command, deadline)));
    }

    /** Appends {@code logged} if there is memory for {@code change}. */
    private CompletionStage<Void> admit(
            Caller caller, PersistentCommand change, PersistentCommand logged) {
        if (!(change instanceof Persist persist)) {
            return append(logged, caller.deadline());
        }
        Addition addition = new Addition(persist.bytes(), () -> replaced.of(persist), caller.ip());
        return appendForHost(
                addition,
                persist.instance().ip(),
                () -> OutcomeStages.of(commands.log().append(logged, caller.deadline())));
    }

    private CompletionStage<Void> register(Caller caller, Register register) {
        if (!register.sendsHeartbeats()) {
            return appendForConnection(
                    new Addition(
                            register.bytes(), () -> replacedByConnection(register), caller.ip()),
                    register);
        }
        Addition addition =
                new Addition(
                        register.bytes(), () -> replaced.ofHttpRegistration(register), caller.ip());
        String host = register.instances().getFirst().ip();
        return appendForHost(addition, host, () -> OutcomeStages.of(ephemeral.append(register)));
    }

    private CompletionStage<Void> appendForHost(
            Addition addition, String host, Supplier<CompletionStage<Void>> work) {
        if (shares.isScarce() && addition.grows()) {
            Optional<Fault> refusal =
                    shares.checkShare(shares.registered(host), addition.bytes(), addition.client());
            if (refusal.isPresent()) {
                return OutcomeStages.refused(refusal.get());
            }
            shares.register(host, addition.bytes());
        }
        return gauge.admit(addition.bytes(), addition.replaced(), work);
    }

    private CompletionStage<Void> appendForConnection(Addition addition, Register register) {
        ClientId client = register.client();
        if (shares.isScarce() && addition.grows()) {
            Optional<Fault> refusal =
                    shares.checkShare(
                            shares.registered(client), addition.bytes(), addition.client());
            if (refusal.isPresent()) {
                return OutcomeStages.refused(refusal.get());
            }
        }
        return gauge.admit(
                addition.bytes(),
                addition.replaced(),
                () -> {
                    long before = shares.register(client, register.service(), addition.bytes());
                    return OutcomeStages.of(ephemeral.append(register))
                            .whenComplete(
                                    (_, failure) -> {
                                        if (failure != null) {
                                            shares.register(client, register.service(), before);
                                        }
                                    });
                });
    }

    private long replacedByConnection(Register register) {
        long own = shares.registered(register.client(), register.service());
        boolean isReconnect =
                own < register.bytes()
                        && !gauge.isAbove(RECONNECT_PERCENT)
                        && replaced.isReconnect(register);
        return isReconnect ? register.bytes() : own;
    }
}
