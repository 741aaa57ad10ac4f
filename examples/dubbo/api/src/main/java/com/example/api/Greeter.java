package com.example.api;

/** The service that provider and consumer share. */
public interface Greeter {
    String greet(String name);
}
