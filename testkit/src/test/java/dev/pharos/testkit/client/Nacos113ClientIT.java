package dev.pharos.testkit.client;

/** nacos-client 1.1.3: HTTP and UDP, the oldest client in use. */
@UnderTest(ClientRelease.NACOS_1_1)
final class Nacos113ClientIT implements EveryClient {}
