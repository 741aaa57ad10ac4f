package dev.pharos.core.replication;

/**
 * A summary of the ephemeral registrations that a node has. Two nodes compare their digests to find
 * out whether they are in sync.
 *
 * @param hash a hash of all entries. It does not depend on the order of the entries.
 */
public record Digest(VersionVector versions, long hash) {}
