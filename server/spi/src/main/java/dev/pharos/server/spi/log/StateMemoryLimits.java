package dev.pharos.server.spi.log;

/**
 * The memory limits for the state that is replicated to all nodes, in bytes.
 *
 * @param configs the limit for configurations and namespaces
 * @param history the limit for the history rows of configurations
 * @param naming the limit for services and instances
 */
public record StateMemoryLimits(long configs, long history, long naming) {
    /** No limits. */
    public static final StateMemoryLimits NONE =
            new StateMemoryLimits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /** Returns the lower of the two limits for each kind of state. */
    public StateMemoryLimits min(StateMemoryLimits other) {
        return new StateMemoryLimits(
                Math.min(configs, other.configs),
                Math.min(history, other.history),
                Math.min(naming, other.naming));
    }
}
