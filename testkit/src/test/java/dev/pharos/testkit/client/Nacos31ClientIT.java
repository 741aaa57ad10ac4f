package dev.pharos.testkit.client;

/** nacos-client 3.1.1: gRPC, with the abilities of the 3.x line. */
@UnderTest(ClientRelease.NACOS_3_1)
final class Nacos31ClientIT implements GrpcClient {}
