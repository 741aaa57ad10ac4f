package dev.pharos.testkit.client;

/** nacos-sdk-rust: gRPC. It takes minutes to compile. */
@UnderTest(ClientRelease.RUST)
@Thorough
final class RustClientIT implements GrpcClient {}
