package dev.pharos.testkit.client;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/** nacos-sdk-rust: gRPC. It takes minutes to compile. */
@UnderTest(ClientRelease.RUST)
@Thorough
@ResourceLock("clients, first lane")
@Order(1)
final class RustClientIT implements GrpcClient {}
