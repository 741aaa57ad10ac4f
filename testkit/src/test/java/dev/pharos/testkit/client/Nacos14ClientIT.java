package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos-client 1.4.8: HTTP and UDP, the last of the 1.x line. */
@UnderTest(ClientRelease.NACOS_1_4)
@ResourceLock("clients, second lane")
@Order(1)
final class Nacos14ClientIT implements EveryClient {}
