package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos-sdk-go 1.1: HTTP and UDP. */
@UnderTest(ClientRelease.GO_1_1)
@ResourceLock("clients, first lane")
@Order(1)
final class Go11ClientIT implements EveryClient {}
