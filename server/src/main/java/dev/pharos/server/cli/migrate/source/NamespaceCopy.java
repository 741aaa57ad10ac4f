package dev.pharos.server.cli.migrate.source;

import dev.pharos.core.model.Namespace;

/** Namespace as a server shows it. */
public record NamespaceCopy(Namespace id, String name, String description) {}
