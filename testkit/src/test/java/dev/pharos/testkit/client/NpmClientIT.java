package dev.pharos.testkit.client;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** nacos 2.6.3 of npm: HTTP and UDP. */
@UnderTest(ClientRelease.NPM)
final class NpmClientIT implements EveryClient {
    @Test
    @DisplayName("beside another node")
    void usesItsOwnNodeBesideAClientOfAnother(ClientScenario scenario) {
        scenario.besideAnotherNode();
    }
}
