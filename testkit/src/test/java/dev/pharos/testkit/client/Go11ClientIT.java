package dev.pharos.testkit.client;

/** nacos-sdk-go 1.1: HTTP and UDP. */
@UnderTest(ClientRelease.GO_1_1)
final class Go11ClientIT implements EveryClient {}
