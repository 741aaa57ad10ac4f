package dev.pharos.core.lock;

/** The name of a lock. Two locks with the same key but different types are independent. */
public record LockName(Type type, String key) implements Comparable<LockName> {
    /** The type of a lock. The constants have the same names as in the client protocol. */
    public enum Type {
        NACOS_LOCK,
        REENTRANT,
        NON_REENTRANT
    }

    @Override
    public int compareTo(LockName other) {
        return type == other.type ? key.compareTo(other.key) : type.compareTo(other.type);
    }

    @Override
    public String toString() {
        return type + ":" + key;
    }
}
