package dev.pharos.core.command;

/**
 * A durable change of the state. The outcome depends only on the command and on the current state,
 * so all nodes compute the same outcome.
 *
 * @param <O> the type of the outcome
 */
public interface Command<O extends Outcome> {
    /**
     * Returns what this command requires and how it is logged. This method has no default
     * implementation, so that the author of a new command must choose its feature level. With a
     * default level, the command could be sent to older releases that cannot read it.
     */
    Declaration declaration();
}
