package dev.pharos.core.naming;

import dev.pharos.core.contact.Absence;
import dev.pharos.core.contact.Loss;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.model.ClientId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The callable instances of one service during an expiry check, with their witnesses. */
final class Siblings {
    private final List<Witness> heard = new ArrayList<>();

    /** Persistent instances and the copies of a link have no contact that could prove anything. */
    private int withoutContact;

    private int callable;

    Siblings(ServiceState service, Witnesses witnesses, long nowMillis) {
        Map<Instance.Address, Witness> byAddress = new LinkedHashMap<>();
        service.ephemeral.forEach(
                (client, one) -> {
                    if (one.isInContact(service, nowMillis) || one.isChangingNode()) {
                        Witness witness =
                                witnesses.find(client).orElseGet(() -> registered(client, one));
                        one.addresses().forEach(address -> byAddress.put(address, witness));
                    }
                });
        for (Instance instance : service.view().instances()) {
            if (instance.isCallable()) {
                callable++;
                Witness witness = byAddress.get(instance.address());
                if (!instance.ephemeral() || (witness != null && CopyMark.isCopy(instance))) {
                    withoutContact++;
                } else if (witness != null) {
                    heard.add(witness);
                }
            }
        }
    }

    /**
     * Returns the witness of a client that has answered no roll call. Its registration at this node
     * is a contact too. A node that is cut off moves its clients so often that they answer no ping.
     */
    private static Witness registered(ClientId client, ClientRegistration one) {
        boolean isKnown = one.owned && !one.sendsHeartbeats;
        return one.toWitness(client).heardAt(isKnown ? one.contact.lastContactMillis : Loss.NEVER);
    }

    /** Returns whether at least a third of the instances can take the calls of an absent client. */
    boolean areEnough(Absence absence, long nowMillis) {
        int missing = Math.max(1, Math.ceilDiv(callable, RetentionRule.ENOUGH_ONE_IN));
        missing -= absence.hasHadReturnTime(nowMillis) ? withoutContact : 0;
        // Stops as soon as the result is known, because thousands of clients may be absent.
        for (int i = 0; missing > 0 && missing <= heard.size() - i; i++) {
            missing -= absence.countsAsInContact(heard.get(i)) ? 1 : 0;
        }
        return missing <= 0;
    }
}
