package dev.pharos.server.cluster.query;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A typed query to another node. Its message begins with the number of the query.
 *
 * @param number the number that identifies the query within its topic. Never reuse it for another
 *     query.
 */
record PeerQuery<Q, A>(Topic topic, int number, Format<Q> question, Format<A> answer) {

    /**
     * Part of the failure for an unknown query. Other releases send and read this text, so do not
     * change it.
     */
    private static final String UNKNOWN = "the unknown query ";

    /** A query, and the code that answers it on this node. */
    record Handler<Q, A>(PeerQuery<Q, A> query, Function<Q, CompletionStage<A>> run) {
        private CompletionStage<byte[]> answer(ByteReader in) {
            return run.apply(query.question.read(in)).thenApply(query::encodeAnswer);
        }
    }

    /**
     * Sends the query to a node. Fails in the same cases as {@link PeerNetwork#request}, and if the
     * node does not support the query.
     */
    CompletionStage<A> ask(PeerNetwork network, NodeId node, Q value, Duration timeout) {
        return network.request(node, topic, message(value), timeout)
                .thenApply(bytes -> answer.read(new ByteReader(bytes)));
    }

    /** Returns whether {@link #ask} has failed because the node's release lacks this query. */
    @SuppressWarnings("checkstyle:errorText") // The text is a part of the protocol between nodes.
    boolean isUnknownToPeer(Throwable failure) {
        return String.valueOf(StageFailures.cause(failure).getMessage())
                .contains(UNKNOWN + number + " ");
    }

    byte[] message(Q value) {
        return ByteWriter.encode(number, out -> question.write(out, value));
    }

    /**
     * Registers the handlers that answer queries from other nodes. All handlers must have the same
     * topic.
     */
    static void serve(PeerNetwork network, List<? extends Handler<?, ?>> handlers) {
        network.handle(
                handlers.getFirst().query().topic, (_, message) -> dispatch(message, handlers));
    }

    static CompletionStage<byte[]> dispatch(
            byte[] message, List<? extends Handler<?, ?>> handlers) {
        try {
            ByteReader in = new ByteReader(message);
            int number = in.int8();
            for (Handler<?, ?> handler : handlers) {
                if (handler.query.number == number) {
                    return handler.answer(in);
                }
            }
            throw in.broken(UNKNOWN + number);
        } catch (CodecException | FaultException e) {
            // Return the error, because throwing it would close the connection.
            return CompletableFuture.failedStage(e);
        }
    }

    /**
     * Encodes an answer. Throws if the answer is too long, because sending it would close the
     * connection.
     */
    private byte[] encodeAnswer(A value) {
        byte[] bytes = answer.encode(value);
        if (bytes.length > PeerNetwork.MESSAGE_MAX) {
            throw new IllegalStateException(
                    "the answer is too long: %d bytes (expected: at most %d)"
                            .formatted(bytes.length, PeerNetwork.MESSAGE_MAX));
        }
        return bytes;
    }
}
