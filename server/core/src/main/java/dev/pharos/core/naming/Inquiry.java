package dev.pharos.core.naming;

import dev.pharos.core.contact.Absence;
import dev.pharos.core.contact.Evidence;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.RollCall;
import dev.pharos.core.contact.Verdict;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.model.ClientId;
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

    private final Map<ServiceName, Siblings> siblings = new LinkedHashMap<>();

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
        if (!one.isJudgedHere()) {
            return Verdict.NOT_DUE;
        }
        Absence absence = deadlines.absence(one);
        long dueMillis = deadlines.dueMillis(one, absence);
        Verdict verdict = rule.judge(new Case(one, absence), dueMillis, nowMillis);
        if (verdict.keepsListed() && nowMillis >= dueMillis) {
            askedServices.add(one.service().name);
            askedPaths.add(one.path());
        }
        if (verdict == Verdict.KEEP) {
            one.contact().kept = new SilentClient.Kept(reason(one), dueMillis + rule.maxMillis());
        }
        return verdict;
    }

    /** Returns whether a hidden client, whose node is back, is in contact with that node. */
    boolean isBack(ServiceName service, ClientId client, ClientContact contact) {
        askedServices.add(service);
        return witnesses.hasAnswered(client, contact.firstLossMillis);
    }

    /** Returns the roll call for the instances that are due, but are still listed. */
    RollCall rollCall() {
        askedPaths.remove("");
        return new RollCall(List.copyOf(askedServices), List.copyOf(askedPaths));
    }

    private Reason reason(LostRegistration one) {
        if (deadlines.isPartitioned(nowMillis)
                && one.loss().cause() != LossCause.CONNECTION_BROKE) {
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
                    && !deadlines.wasLostBeforeResume(lost)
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
            // A working path proves nothing if the client's node is unreachable.
            if (!lost.registration().owned || deadlines.mayUseSilentNode(lost, nowMillis)) {
                return false;
            }
            return isOnThisMachine()
                    || isClosedFromOwnAddress()
                    || witnesses.on(lost.path()).stream().anyMatch(this::provesPath);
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
            boolean mayHaveDroppedThisNode =
                    contact.hasBrokenWithOthers
                            && lost.loss().cause().isClose()
                            && !witnesses.isOwn(witness);
            return absence.provesPathWorks(witness)
                    && (!mayHaveDroppedThisNode || absence.hasHadReturnTime(witness.heardMillis()));
        }

        @Override
        public boolean isAddressTaken() {
            return surroundings.isTakenOver(lost, absence, nowMillis);
        }

        @Override
        public boolean hasEnoughInContact() {
            return siblings.computeIfAbsent(
                            lost.service().name,
                            _ -> new Siblings(lost.service(), witnesses, nowMillis))
                    .areEnough(absence, nowMillis);
        }
    }
}
