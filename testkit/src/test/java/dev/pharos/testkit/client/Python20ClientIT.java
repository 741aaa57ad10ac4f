package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos-sdk-python 2.0, its synchronous part: HTTP. */
@UnderTest(ClientRelease.PYTHON_2_0)
@ResourceLock("clients, second lane")
@Order(1)
final class Python20ClientIT implements EveryClient {}
