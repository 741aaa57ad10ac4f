package dev.pharos.server.cluster.raft.rpc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Binary format of JRaft's messages. It consists of the length of the type name in one byte, the
 * type name, and the protobuf message.
 */
final class RaftMessageCodec {
    private static final Map<String, Message> KNOWN =
            Stream.of(
                            AppendEntriesRequest.getDefaultInstance(),
                            AppendEntriesResponse.getDefaultInstance(),
                            ErrorResponse.getDefaultInstance(),
                            GetFileRequest.getDefaultInstance(),
                            GetFileResponse.getDefaultInstance(),
                            InstallSnapshotRequest.getDefaultInstance(),
                            InstallSnapshotResponse.getDefaultInstance(),
                            ReadIndexRequest.getDefaultInstance(),
                            ReadIndexResponse.getDefaultInstance(),
                            RequestVoteRequest.getDefaultInstance(),
                            RequestVoteResponse.getDefaultInstance(),
                            TimeoutNowRequest.getDefaultInstance(),
                            TimeoutNowResponse.getDefaultInstance())
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    RaftMessageCodec::name, message -> message));

    private RaftMessageCodec() {}

    /** Returns the type name of an encoded message, without decoding the message. */
    static String name(byte[] bytes) throws IOException {
        if (bytes.length == 0 || bytes.length <= bytes[0] || bytes[0] < 0) {
            throw new IOException("the Raft message has no type name");
        }
        return new String(bytes, 1, bytes[0], US_ASCII);
    }

    /**
     * Returns the term of an encoded {@code AppendEntriesRequest}. This is cheap, because the field
     * is near the beginning.
     */
    static long term(byte[] append) throws IOException {
        int at = 1 + append[0];
        CodedInputStream in = CodedInputStream.newInstance(append, at, append.length - at);
        int tag = in.readTag();
        while (tag != 0
                && WireFormat.getTagFieldNumber(tag) != AppendEntriesRequest.TERM_FIELD_NUMBER) {
            in.skipField(tag);
            tag = in.readTag();
        }
        return tag == 0 ? 0 : in.readInt64();
    }

    static byte[] encode(Message message) {
        byte[] name = name(message).getBytes(US_ASCII);
        int size = message.getSerializedSize();
        byte[] bytes = new byte[1 + name.length + size];
        ByteBuffer.wrap(bytes).put((byte) name.length).put(name);
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes, 1 + name.length, size);
            message.writeTo(out);
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException(e); // Cannot happen: the array is large enough.
        }
        return bytes;
    }

    /**
     * Decodes a message.
     *
     * @throws IOException if the bytes are not a message of the Raft library
     */
    static Message decode(byte[] bytes) throws IOException {
        String name = name(bytes);
        Message kind = KNOWN.get(name);
        if (kind == null) {
            throw new IOException("the Raft message has the unknown name " + name);
        }
        int at = 1 + name.length();
        return kind.getParserForType().parseFrom(bytes, at, bytes.length - at);
    }

    private static String name(Message message) {
        return message.getDescriptorForType().getName();
    }
}
