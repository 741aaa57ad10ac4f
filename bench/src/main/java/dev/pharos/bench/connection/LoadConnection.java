package dev.pharos.bench.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Connection to a server. */
public interface LoadConnection extends AutoCloseable {
    /** Receives the answer: the status and the body, or status 0 and the reason of the failure. */
    interface Reply {
        void arrived(int status, byte[] body);
    }

    void send(byte[] request, Reply reply);

    /** Sends a request and waits for the body of its answer; throws unless the status is 200. */
    default byte[] ask(byte[] request)
            throws ExecutionException, InterruptedException, TimeoutException {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        send(
                request,
                (status, body) -> {
                    if (status == 200) {
                        answer.complete(body);
                    } else {
                        answer.completeExceptionally(new IOException(new String(body, UTF_8)));
                    }
                });
        return answer.get(10, TimeUnit.SECONDS);
    }

    @Override
    void close();
}
