package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;

/**
 * The factory for JRaft's network transport. JRaft finds it through {@code META-INF/services}, and
 * shares one instance between all nodes in a process. So the factory has no state. Each node's RPC
 * client gets its dependencies through {@link RaftRpcClient.MemberOptions}.
 */
@SPI(priority = 10)
public final class PeerRaftRpcFactory implements RaftRpcFactory {
    /** Called by JRaft's service loader. */
    public PeerRaftRpcFactory() {}

    @Override
    public void registerProtobufSerializer(String className, Object... args) {
        // Messages are sent as protobuf, so there is no serializer to register.
    }

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
        return new RaftRpcClient();
    }

    /**
     * Always throws. Members receive Raft messages on the peer port, which carries all traffic
     * between nodes. So JRaft must not open its own server.
     */
    @Override
    public RpcServer createRpcServer(Endpoint endpoint, ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException(
                "the Raft library must not open its own server; members use the peer port");
    }

    @Override
    public ConfigHelper<RpcClient> defaultJRaftClientConfigHelper(RpcOptions options) {
        return _ -> {};
    }
}
