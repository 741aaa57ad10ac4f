package dev.pharos.core.contact;

/** A lost contact with a client: how it was lost, and since when. */
public record Loss(LossCause cause, long sinceMillis) {}
