package dev.pharos.testkit.client;

/** nacos-sdk-python 3.2: gRPC and asyncio. */
@UnderTest(ClientRelease.PYTHON_3_2)
final class Python32ClientIT implements GrpcClient {}
