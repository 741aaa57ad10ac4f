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
     * implementation, so that a new command cannot inherit an old feature level by mistake.
     */
    Declaration declaration();
}
