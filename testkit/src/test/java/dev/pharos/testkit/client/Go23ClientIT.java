package dev.pharos.testkit.client;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** nacos-sdk-go 2.3: gRPC. */
@UnderTest(ClientRelease.GO_2_3)
final class Go23ClientIT implements GrpcClient {
    @Test
    @Thorough
    @DisplayName("common start")
    void findsAllInstancesAfterACommonStart(ClientScenario scenario) {
        scenario.commonStart();
    }
}
