package dev.pharos.core.command;

/**
 * A durable change of the state. The outcome depends only on the command and on the current state,
 * so all nodes compute the same outcome.
 *
 * @param <O> the type of the outcome
 */
public interface Command<O extends Outcome> {
    /**
     * Returns what this command requires and how it is logged.
     *
     * <p>Do not add a {@code default} branch to the switches that implement this method. Each new
     * command must declare its own feature level, or it could be sent to older releases that cannot
     * read it.
     */
    Declaration declaration();
}
