package com.example.provider;

import com.example.api.Greeter;
import org.apache.dubbo.config.annotation.DubboService;

/** The implementation that consumers call. */
@DubboService
public class FriendlyGreeter implements Greeter {
    @Override
    public String greet(String name) {
        return "Hello, " + name;
    }
}
