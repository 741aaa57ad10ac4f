package dev.pharos.testkit.client;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos 2.6.3 of npm: HTTP and UDP. */
@UnderTest(ClientRelease.NPM)
@ResourceLock("clients, third lane")
@Order(1)
final class NpmClientIT implements EveryClient {
    @Test
    @DisplayName("beside another node")
    void usesItsOwnNodeBesideAClientOfAnother(ClientScenario scenario) {
        scenario.besideAnotherNode();
    }
}
