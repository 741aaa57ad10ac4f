package dev.pharos.core.command;

/**
 * Durable change. Its outcome depends only on the state that it is applied to, so all nodes reach
 * the same one.
 *
 * @param <O> the outcome
 */
public interface Command<O extends Outcome> {
    /** Each record has its own: a default would give a new command the level of an old one. */
    Declaration declaration();
}
