package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos-client 3.1.1: gRPC, with the abilities of the 3.x line. */
@UnderTest(ClientRelease.NACOS_3_1)
@ResourceLock("clients, first lane")
@Order(1)
final class Nacos31ClientIT implements GrpcClient {}
