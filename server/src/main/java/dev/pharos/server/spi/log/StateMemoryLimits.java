package dev.pharos.server.spi.log;

/**
 * Memory limits for the state that is replicated to all nodes. Unit: bytes.
 *
 * @param configs configurations and namespaces
 * @param history the list of former versions of configurations
 * @param naming services and instances
 */
public record StateMemoryLimits(long configs, long history, long naming) {
    /** No limits. */
    public static final StateMemoryLimits NONE =
            new StateMemoryLimits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /** Returns the lower limit of both for each kind of state. */
    public StateMemoryLimits min(StateMemoryLimits other) {
        return new StateMemoryLimits(
                Math.min(configs, other.configs),
                Math.min(history, other.history),
                Math.min(naming, other.naming));
    }
}
