package com.example.consumer;

import com.example.api.Greeter;
import org.apache.dubbo.config.annotation.DubboReference;
import org.apache.dubbo.rpc.RpcException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Calls the provider every two seconds, or at the interval in {@code call.interval}. */
@Component
public class Caller {
    private static final Logger LOG = LoggerFactory.getLogger(Caller.class);

    @DubboReference(check = false) // the provider may start later
    private Greeter greeter;

    @Scheduled(fixedDelayString = "${call.interval:2s}")
    void call() {
        try {
            LOG.info("provider says: {}", greeter.greet("Dubbo"));
        } catch (RpcException failure) {
            LOG.warn("no answer: {}", failure.getMessage());
        }
    }
}
