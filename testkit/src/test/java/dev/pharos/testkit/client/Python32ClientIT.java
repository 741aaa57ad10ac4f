package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos-sdk-python 3.2: gRPC and asyncio. */
@UnderTest(ClientRelease.PYTHON_3_2)
@ResourceLock("clients, second lane")
@Order(1)
final class Python32ClientIT implements GrpcClient {}
