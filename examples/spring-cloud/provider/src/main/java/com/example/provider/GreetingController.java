package com.example.provider;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Greets with a configured word. Spring creates it anew when the configuration changes. */
@RefreshScope
@RestController
public class GreetingController {
    private final String greeting;

    public GreetingController(@Value("${greeting:Hello}") String greeting) {
        this.greeting = greeting;
    }

    @GetMapping("/greet")
    public String greet(@RequestParam String name) {
        return greeting + ", " + name;
    }
}
