package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;

/** nacos-client 1.1.3: HTTP and UDP, the oldest client in use. */
@UnderTest(ClientRelease.NACOS_1_1)
@Order(2)
final class Nacos113ClientIT implements EveryClient {}
