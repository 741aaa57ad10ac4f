package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;

/**
 * Factory for the Raft library's transport. The library finds it in {@code META-INF/services}, and
 * uses one for all nodes of a process. So it holds no state: what the client of a node needs comes
 * with the node's options.
 */
@SPI(priority = 10)
public final class PeerRaftRpcFactory implements RaftRpcFactory {
    /** Called by the library. */
    public PeerRaftRpcFactory() {}

    @Override
    public void registerProtobufSerializer(String className, Object... args) {
        // Messages are sent as protobuf, so there is no serializer to register.
    }

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
        return new RaftRpcClient();
    }

    /** Members listen on the common port for nodes, which the library must not open. */
    @Override
    public RpcServer createRpcServer(Endpoint endpoint, ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException("a member has no server of its own");
    }

    @Override
    public ConfigHelper<RpcClient> defaultJRaftClientConfigHelper(RpcOptions options) {
        return _ -> {};
    }
}
