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

    /**
     * Returns the command to store instead while a member cannot read this command. For example, it
     * has English texts instead of codes. By default there is no substitute, so the command is
     * refused.
     */
    default Command<O> forOlderRelease() {
        return this;
    }
}
