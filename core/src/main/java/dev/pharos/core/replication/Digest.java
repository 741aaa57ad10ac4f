package dev.pharos.core.replication;

/**
 * A summary of a replica's content. Two nodes compare their digests to find out whether they are in
 * sync.
 *
 * @param hash a hash of all entries that does not depend on their order
 */
public record Digest(VersionVector versions, long hash) {}
