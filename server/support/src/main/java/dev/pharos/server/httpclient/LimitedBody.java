package dev.pharos.server.httpclient;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Receives the text of a response, and fails as soon as the text exceeds a limit. */
final class LimitedBody implements BodySubscriber<String> {
    private final BodySubscriber<String> text = BodySubscribers.ofString(UTF_8);
    private final SizeLimit limit;
    private Flow.@Nullable Subscription subscription;
    private long bytes;
    private boolean isRefused;

    LimitedBody(SizeLimit limit) {
        this.limit = limit;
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
        try {
            limit.check(bytes);
            text.onNext(pieces);
        } catch (IOException tooLarge) {
            isRefused = true;
            text.onError(tooLarge);
            Objects.requireNonNull(subscription).cancel();
        }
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
