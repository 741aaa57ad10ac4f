package com.example.consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Calls the provider every two seconds, or at the interval in {@code call.interval}. */
@Component
public class Caller {
    private static final Logger LOG = LoggerFactory.getLogger(Caller.class);

    private final RestClient provider;

    public Caller(RestClient.Builder builder) {
        this.provider = builder.baseUrl("http://provider").build();
    }

    @Scheduled(fixedDelayString = "${call.interval:2s}")
    void call() {
        try {
            String answer = provider.get().uri("/greet?name=Spring").retrieve().body(String.class);
            LOG.info("provider says: {}", answer);
        } catch (RuntimeException failure) { // such as while the provider starts
            LOG.warn("no answer: {}", failure.getMessage());
        }
    }
}
