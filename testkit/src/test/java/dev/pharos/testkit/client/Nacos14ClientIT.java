package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;

/** nacos-client 1.4.8: HTTP and UDP, the last of the 1.x line. */
@UnderTest(ClientRelease.NACOS_1_4)
@Order(2)
final class Nacos14ClientIT implements EveryClient {}
