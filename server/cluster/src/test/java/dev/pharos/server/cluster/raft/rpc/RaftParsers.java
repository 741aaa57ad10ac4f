package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.google.protobuf.ByteString;
import dev.pharos.server.cluster.raft.proposal.ProposalResult;
import dev.pharos.server.fixtures.Parser;
import java.io.IOException;
import java.util.List;

/** Parsers of the Raft messages between nodes. */
public final class RaftParsers {
    private RaftParsers() {}

    public static List<Parser> all() {
        AppendEntriesRequest append =
                AppendEntriesRequest.newBuilder()
                        .setGroupId("g")
                        .setServerId("a")
                        .setPeerId("b")
                        .setTerm(2)
                        .setPrevLogTerm(1)
                        .setPrevLogIndex(7)
                        .setCommittedIndex(7)
                        .setData(ByteString.copyFromUtf8("entry"))
                        .build();
        ErrorResponse error =
                ErrorResponse.newBuilder().setErrorCode(1).setErrorMsg("busy").build();
        return List.of(
                Parser.of(
                                "raft-message",
                                RaftParsers::message,
                                List.of(
                                        RaftMessageCodec.encode(append),
                                        RaftMessageCodec.encode(error)))
                        .refusingWith(IOException.class),
                Parser.of(
                        "proposal-result",
                        ProposalResult::decode,
                        List.of(new ProposalResult(ProposalResult.Kind.REFUSED, "busy").encode())));
    }

    private static void message(byte[] input) throws IOException {
        if (RaftMessageCodec.name(input).equals("AppendEntriesRequest")) {
            var _ = RaftMessageCodec.term(input);
        }
        var _ = RaftMessageCodec.decode(input);
    }
}
