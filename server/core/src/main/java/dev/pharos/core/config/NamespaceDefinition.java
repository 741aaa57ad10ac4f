package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.Namespace;

/**
 * A namespace that was created explicitly. Times are in milliseconds since 1970.
 *
 * @param removed whether the namespace is marked for removal. This happens when a user deletes a
 *     namespace that still has configurations or services.
 */
public record NamespaceDefinition(
        Namespace namespace,
        String name,
        String desc,
        boolean removed,
        long createdMillis,
        long modifiedMillis) {
    /** Creates the definition of a namespace that is not marked for removal. */
    public NamespaceDefinition(
            Namespace namespace,
            String name,
            String desc,
            long createdMillis,
            long modifiedMillis) {
        this(namespace, name, desc, false, createdMillis, modifiedMillis);
    }

    /**
     * Creates a definition from its stored form.
     *
     * @param flaggedMillis the result of {@link #flaggedMillis}
     */
    public static NamespaceDefinition stored(
            Namespace namespace, String name, String desc, long createdMillis, long flaggedMillis) {
        return new NamespaceDefinition(
                namespace,
                name,
                desc,
                flaggedMillis < 0,
                createdMillis,
                changedMillis(flaggedMillis));
    }

    /**
     * Returns {@code modifiedMillis} and {@code removed} as one number, because the storage formats
     * have no field for {@code removed}. If {@code removed} is true, the result is {@code
     * ~modifiedMillis}, which is negative. Older Pharos releases read such a record as an ordinary
     * update of the namespace.
     */
    public long flaggedMillis() {
        return flaggedMillis(removed, modifiedMillis);
    }

    /**
     * Encodes a time and the {@code removed} flag in one number for storage. The bits of the time
     * are inverted if {@code removed} is true.
     */
    public static long flaggedMillis(boolean removed, long millis) {
        return removed ? ~millis : millis;
    }

    /** Converts the stored form of a time back to milliseconds since 1970. */
    public static long changedMillis(long flaggedMillis) {
        return flaggedMillis < 0 ? ~flaggedMillis : flaggedMillis;
    }

    long bytes() {
        return bytes(namespace, name, desc);
    }

    static long bytes(Namespace namespace, String name, String desc) {
        return 2 * MemorySize.NODE
                + MemorySize.of(namespace.id())
                + MemorySize.of(name)
                + MemorySize.of(desc);
    }
}
