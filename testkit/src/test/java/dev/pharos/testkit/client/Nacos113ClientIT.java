package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos-client 1.1.3: HTTP and UDP, the oldest client in use. */
@UnderTest(ClientRelease.NACOS_1_1)
@ResourceLock("clients, third lane")
@Order(1)
final class Nacos113ClientIT implements EveryClient {}
