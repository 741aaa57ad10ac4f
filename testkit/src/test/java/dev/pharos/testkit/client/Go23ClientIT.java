package dev.pharos.testkit.client;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos-sdk-go 2.3: gRPC. */
@UnderTest(ClientRelease.GO_2_3)
@ResourceLock("clients, first lane")
@Order(1)
final class Go23ClientIT implements GrpcClient {
    @Test
    @Thorough
    @DisplayName("common start")
    void findsAllInstancesAfterACommonStart(ClientScenario scenario) {
        scenario.commonStart();
    }
}
