package dev.pharos.server.cli.migrate.source;

import dev.pharos.core.model.Namespace;

/** A namespace, as read from a server. */
public record NamespaceCopy(Namespace id, String name, String description) {}
