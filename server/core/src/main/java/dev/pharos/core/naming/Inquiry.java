package dev.pharos.core.naming;

import dev.pharos.core.contact.Absence;
import dev.pharos.core.contact.Evidence;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.RollCall;
import dev.pharos.core.contact.Verdict;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.UnconfirmedInstance.Reason;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the evidence for one expiry check, and asks {@link RetentionRule} for the verdicts. */
final class Inquiry {
    private final RetentionRule rule;
    private final Deadlines deadlines;
    private final Witnesses witnesses;
    private final Surroundings surroundings;
    private final long nowMillis;
    private final Set<ServiceName> askedServices = new LinkedHashSet<>();
    private final Set<String> askedPaths = new LinkedHashSet<>();

    /** Saves repeated counts when a fault has hit thousands of instances of one service. */
    private final Map<Count, Boolean> counts = new LinkedHashMap<>();

    private record Count(ServiceName service, Absence absence) {}

    Inquiry(
            RetentionRule rule,
            Deadlines deadlines,
            Witnesses witnesses,
            Surroundings surroundings,
            long nowMillis) {
        this.rule = rule;
        this.deadlines = deadlines;
        this.witnesses = witnesses;
        this.surroundings = surroundings;
        this.nowMillis = nowMillis;
    }

    Verdict judge(LostRegistration one) {
        ClientContact contact = one.contact();
        // These facts last, even if the other providers leave or return through another proxy.
        contact.hasProxy |= surroundings.isShared(contact.path);
        contact.hasBrokenWithOthers |= surroundings.hasSeveralBrokenHere(contact.path);
        if (!one.isJudgedHere()) {
            return Verdict.NOT_DUE;
        }
        Absence absence = deadlines.absence(one);
        long dueMillis = deadlines.dueMillis(one, absence);
        Verdict verdict = rule.judge(new Case(one, absence), dueMillis, nowMillis);
        if (verdict.keepsListed() && nowMillis >= dueMillis) {
            askedServices.add(one.service().name);
            askedPaths.add(contact.path);
        }
        if (verdict == Verdict.KEEP) {
            contact.kept = new SilentClient.Kept(reason(one), dueMillis + rule.maxMillis());
        }
        return verdict;
    }

    /** Returns the roll call for the instances that only lack evidence to leave. */
    RollCall rollCall() {
        askedPaths.remove("");
        return new RollCall(List.copyOf(askedServices), List.copyOf(askedPaths));
    }

    private Reason reason(LostRegistration one) {
        if (deadlines.mayUseSilentNode(one, nowMillis)) {
            return Reason.NODE_UNREACHABLE;
        }
        return switch (one.loss().cause()) {
            case NO_HEARTBEAT, CONNECTION_SILENT, CONNECTION_TIMED_OUT -> Reason.CLIENTS_SILENT;
            case CONNECTION_BROKE, RECONNECTING -> Reason.CONNECTIONS_BROKE;
            case NODE_RESTARTED -> Reason.NODE_RESTARTED;
            case NODE_AWAY, NODE_UNREACHABLE -> Reason.NODE_UNREACHABLE;
        };
    }

    /** The evidence about one lost registration. */
    private final class Case implements Evidence {
        private final LostRegistration lost;
        private final ClientContact contact;
        private final Absence absence;

        Case(LostRegistration lost, Absence absence) {
            this.lost = lost;
            this.contact = lost.contact();
            this.absence = absence;
        }

        @Override
        public boolean hasClosedItself() {
            return lost.loss().cause() == LossCause.CONNECTION_BROKE
                    && !deadlines.wasLostUnheard(lost)
                    && isClosedFromOwnAddress();
        }

        private boolean isClosedFromOwnAddress() {
            return contact.close.isByPeer()
                    && !contact.hasProxy
                    && !contact.path.isEmpty()
                    && (IpAddresses.isLocalhost(contact.path)
                            || IpAddresses.same(contact.path, lost.registration().endpoint().ip())
                            || IpAddresses.same(contact.path, contact.close.claimedIp()));
        }

        @Override
        public boolean isPathWorking() {
            // A script's single registration has no contact that a fault could have cut.
            if (contact.isOneOff) {
                return true;
            }
            // A working path proves nothing about a client whose node is out of its reach.
            if (!lost.registration().owned || deadlines.mayUseSilentNode(lost, nowMillis)) {
                return false;
            }
            return isOnThisMachine()
                    || isClosedFromOwnAddress()
                    || witnesses.on(contact.path).stream().anyMatch(this::provesPath);
        }

        /**
         * Returns whether no network lies between this node and the client. A node forgets the
         * paths of HTTP clients when it restarts. It then assumes this case if all providers have
         * one host.
         */
        private boolean isOnThisMachine() {
            return !contact.hasProxy
                    && (IpAddresses.isLocalhost(contact.path)
                            || (contact.path.isEmpty() && lost.registration().sendsHeartbeats));
        }

        private boolean provesPath(Witness witness) {
            if (lost.loss().cause() == LossCause.NODE_RESTARTED) {
                // The restarted node no longer knows the client's SDK.
                return witness.heardMillis() >= rule.afterGraceMillis(witness.sinceMillis());
            }
            // The proxy may have given up this node alone. Its connections to other nodes then
            // prove only that the client can return.
            boolean mayBeDropped =
                    contact.hasBrokenWithOthers
                            && lost.loss().cause().isClose()
                            && !witnesses.isOwn(witness);
            return absence.isOutlastedBy(witness)
                    && (!mayBeDropped
                            || witness.heardMillis()
                                    >= absence.returnEndMillis(absence.sinceMillis()));
        }

        @Override
        public boolean isAddressTaken() {
            // The same application may be returning, and may register its services one by one.
            return surroundings.findTakeOverMillis(lost).stream()
                    .anyMatch(since -> nowMillis >= absence.returnEndMillis(since));
        }

        @Override
        public boolean hasEnoughInContact() {
            return counts.computeIfAbsent(
                    new Count(lost.service().name, absence),
                    _ -> witnesses.areEnough(lost.service(), absence, nowMillis));
        }
    }
}
