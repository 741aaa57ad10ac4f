package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos-client 2.5.1: gRPC. */
@UnderTest(ClientRelease.NACOS_2_5)
@ResourceLock("clients, third lane")
@Order(1)
final class Nacos25ClientIT implements GrpcClient {}
