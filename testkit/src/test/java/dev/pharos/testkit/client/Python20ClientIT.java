package dev.pharos.testkit.client;

/** nacos-sdk-python 2.0, its synchronous part: HTTP. */
@UnderTest(ClientRelease.PYTHON_2_0)
final class Python20ClientIT implements EveryClient {}
