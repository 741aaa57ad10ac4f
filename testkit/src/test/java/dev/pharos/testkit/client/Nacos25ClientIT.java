package dev.pharos.testkit.client;

/** nacos-client 2.5.1: gRPC. */
@UnderTest(ClientRelease.NACOS_2_5)
final class Nacos25ClientIT implements GrpcClient {}
