package dev.pharos.server.remote.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.GrpcClient;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.PhrasedException;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Receives the text of a response of the other side, and fails if there is no memory for it. */
final class CountedBody implements BodySubscriber<String> {
    /** The pieces, their concatenation and the text are in memory at the same time. */
    private static final int COPIES = 3;

    /** Signals that a response does not fit into memory. A smaller response may fit. */
    static final class TooLargeException extends PhrasedException {
        private static final long serialVersionUID = 1;

        TooLargeException(Phrase message) {
            super(message);
        }
    }

    private final BodySubscriber<String> text = BodySubscribers.ofString(UTF_8);
    private final BufferBudget.Holding holding;
    private Flow.@Nullable Subscription subscription;
    private long bytes;
    private boolean isRefused;

    CountedBody(BufferBudget.Holding holding) {
        this.holding = holding;
    }

    @Override
    public CompletionStage<String> getBody() {
        return text.getBody();
    }

    @Override
    public void onSubscribe(Flow.Subscription started) {
        subscription = started;
        text.onSubscribe(started);
    }

    @Override
    public void onNext(List<ByteBuffer> pieces) {
        if (isRefused) {
            return;
        }
        bytes += pieces.stream().mapToLong(ByteBuffer::remaining).sum();
        if (bytes > GrpcClient.RESPONSE_MAX_BYTES) {
            refuse(
                    new Phrase(
                                    "the server's response is larger than {limit} MB, which is the"
                                            + " limit for the heap of this node")
                            .with("limit", GrpcClient.RESPONSE_MAX_BYTES >> 20));
        } else if (holding.resize(COPIES * bytes)) {
            text.onNext(pieces);
        } else {
            refuse(holding.budget().overload().phrase());
        }
    }

    private void refuse(Phrase reason) {
        isRefused = true;
        text.onError(new TooLargeException(reason));
        Objects.requireNonNull(subscription).cancel();
    }

    @Override
    public void onError(Throwable failure) {
        text.onError(failure);
    }

    @Override
    public void onComplete() {
        text.onComplete();
    }
}
