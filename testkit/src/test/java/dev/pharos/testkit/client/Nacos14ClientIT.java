package dev.pharos.testkit.client;

/** nacos-client 1.4.8: HTTP and UDP, the last of the 1.x line. */
@UnderTest(ClientRelease.NACOS_1_4)
final class Nacos14ClientIT implements EveryClient {}
