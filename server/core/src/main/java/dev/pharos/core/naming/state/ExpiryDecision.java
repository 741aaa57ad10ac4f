package dev.pharos.core.naming.state;

import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.Verdict;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;

/**
 * Why an expiry check has removed an instance, or has marked it as unhealthy.
 *
 * @param wasUnconfirmed whether the instance was listed beyond its usual timeout
 * @param home the client's node, if the cause is {@link LossCause#NODE_UNREACHABLE}
 */
public record ExpiryDecision(
        ClientId client, LossCause cause, Verdict verdict, boolean wasUnconfirmed, NodeId home) {}
