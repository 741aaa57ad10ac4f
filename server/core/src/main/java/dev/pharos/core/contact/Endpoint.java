package dev.pharos.core.contact;

/** The host and port at which a provider listens. */
public record Endpoint(String ip, int port) {}
