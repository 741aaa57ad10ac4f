package dev.pharos.core.model;

import java.time.Duration;

/**
 * The reason why a request failed. Each API maps faults in a {@code switch} without a default, so a
 * new fault does not compile until every API defines a response for it.
 *
 * <p>The message is only for people. Code must distinguish faults by their type and their {@link
 * Topic}.
 *
 * <p>A constructor's parameter of the type {@code Object} takes a name or a phrase.
 */
public sealed interface Fault {
    /**
     * The kind of object that a fault is about. Add a topic only if an API needs a special status
     * or error code for that kind of object.
     */
    enum Topic {
        SERVICE(Phrase.inContext("topic", "service")),
        INSTANCE(Phrase.inContext("topic", "instance")),
        NAMESPACE(Phrase.inContext("topic", "namespace")),
        MCP_SERVER(Phrase.inContext("topic", "MCP server")),
        MCP_VERSION(Phrase.inContext("topic", "MCP version")),
        AGENT(Phrase.inContext("topic", "agent")),
        AGENT_VERSION(Phrase.inContext("topic", "agent version")),
        /** A version of a skill or a prompt. */
        VERSION(Phrase.inContext("topic", "version")),
        REQUEST(Phrase.inContext("topic", "change request")),
        WEIGHT(Phrase.inContext("topic", "weight")),
        SELECTOR(Phrase.inContext("topic", "selector")),
        NODE_STATE(Phrase.inContext("topic", "state")),
        ACCEPTED_TYPE(Phrase.of("Accept")),
        BODY(Phrase.inContext("topic", "body")),
        /**
         * A change that would delete, overwrite or disclose something, and needs a confirmation.
         */
        UNCONFIRMED(Phrase.inContext("topic", "unconfirmed change")),
        /** A content that does not parse, and is accepted only by force. */
        SYNTAX(Phrase.EMPTY),
        /** A promotion that would undo a later publication, and is accepted only by force. */
        OVERTAKEN(Phrase.EMPTY),
        /** An object that is no longer in its {@link ExpectedVersion}. */
        CHANGED(Phrase.EMPTY),
        /** A configuration that the store lacks, and of which applications have a copy. */
        HELD(Phrase.EMPTY),

        /** A selection in a namespace that matches nothing. Its coded error is "not found". */
        EMPTY_SELECTION(Phrase.inContext("topic", "namespace")),
        /** An address that is not a node of the cluster. Its coded error is "not found". */
        UNKNOWN_NODE(Phrase.EMPTY),
        /** An entry in the metadata of an archive that lacks its group or its data ID. */
        INCOMPLETE_ENTRY(Phrase.EMPTY),

        OTHER(Phrase.EMPTY);

        @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
        private final Phrase word;

        Topic(Phrase word) {
            this.word = word;
        }
    }

    /** A value that the caller sent is invalid. */
    record Invalid(Topic topic, Phrase field, Phrase value, Phrase expected) implements Fault {
        private static final int SHOWN_MAX = 100;

        public Invalid(Topic topic, Object field, Object value, Phrase expected) {
            this(topic, Phrase.of(field), Phrase.of(value), expected);
        }

        public Invalid(Object field, Object value, Phrase expected) {
            this(Topic.OTHER, field, value, expected);
        }

        @Override
        public Phrase phrase() {
            return new Phrase("{field}: {value} (expected: {expected})")
                    .with("field", field)
                    .with("value", shownValue())
                    .with("expected", expected);
        }

        /** Returns the value for a message. A long value is shortened. */
        public Phrase shownValue() {
            String text = value.english();
            if (text.length() > SHOWN_MAX) {
                Phrase cut =
                        new Phrase("{start}… ({length} characters)")
                                .with("start", text.substring(0, SHOWN_MAX))
                                .with("length", text.length());
                // Only reasons that Pharos writes have a translation. Their length is limited, so
                // a translation is not shortened.
                return Phrase.computed(
                        language -> language.text(language.text(value).equals(text) ? cut : value));
            }
            return text.isEmpty() ? new Phrase("missing") : value;
        }
    }

    /** The requested object does not exist. */
    record NotFound(Topic topic, Phrase kind, Phrase name) implements Fault {
        public NotFound(Topic topic, Object name) {
            this(topic, topic.word, Phrase.of(name));
        }

        public NotFound(Phrase kind, Object name) {
            this(Topic.OTHER, kind, Phrase.of(name));
        }

        @Override
        public Phrase phrase() {
            return new Phrase("{kind} {name} not found").with("kind", kind).with("name", name);
        }
    }

    /**
     * The current state of an object does not allow the request. For example, the object already
     * exists or is in use.
     */
    record FailedPrecondition(Topic topic, Phrase kind, Phrase name, Phrase reason)
            implements Fault {
        public FailedPrecondition(Topic topic, Phrase kind, Object name, Phrase reason) {
            this(topic, kind, Phrase.of(name), reason);
        }

        public FailedPrecondition(Topic topic, Object name, Phrase reason) {
            this(topic, topic.word, Phrase.of(name), reason);
        }

        public FailedPrecondition(Phrase kind, Object name, Phrase reason) {
            this(Topic.OTHER, kind, Phrase.of(name), reason);
        }

        @Override
        public Phrase phrase() {
            return new Phrase("{kind} {name}: {reason}")
                    .with("kind", kind)
                    .with("name", name)
                    .with("reason", reason);
        }
    }

    /** A compare-and-set failed because the configuration has changed since the caller read it. */
    record Conflict(ConfigKey key, String expectedMd5, String foundMd5) implements Fault {
        @Override
        public Phrase phrase() {
            if (expectedMd5.equals(foundMd5)) {
                return new Phrase("configuration {key}: its type or its metadata has changed")
                        .with("key", key);
            }
            return new Phrase("configuration {key}: md5 is {found} (expected: {expected})")
                    .with("key", key)
                    .with("found", orNone(foundMd5))
                    .with("expected", orNone(expectedMd5));
        }

        private static Phrase orNone(String md5) {
            return md5.isEmpty() ? new Phrase("none") : Phrase.of(md5);
        }
    }

    /** The caller is authenticated but does not have the required permission. */
    record Denied(Phrase action, Phrase resource) implements Fault {
        @Override
        public Phrase phrase() {
            return new Phrase("no permission to {action} {resource}")
                    .with("action", action)
                    .with("resource", resource);
        }
    }

    /** The caller could not be authenticated. */
    record Unauthenticated(Phrase reason) implements Fault {
        @Override
        public Phrase phrase() {
            return reason;
        }
    }

    /**
     * A value exceeds a limit. The unit depends on the field, and may be bytes, characters or a
     * count.
     */
    record TooLarge(Topic topic, Phrase field, long size, long limit) implements Fault {
        public TooLarge(Object field, long size, long limit) {
            this(Topic.OTHER, Phrase.of(field), size, limit);
        }

        @Override
        public Phrase phrase() {
            return new Phrase("{field}: {size} (expected: at most {limit})")
                    .with("field", field)
                    .with("size", size)
                    .with("limit", limit);
        }
    }

    /** A bounded queue is full. The request was not started, so it is safe to retry. */
    record Busy(Phrase queue, long limit) implements Fault {
        @Override
        public Phrase phrase() {
            return new Phrase("{queue} is full ({limit} waiting); try again in a moment")
                    .with("queue", queue)
                    .with("limit", limit);
        }
    }

    /** A durable write failed because the cluster has no leader. Nothing was changed. */
    record NoLeader(Phrase cause, Phrase remedy) implements Fault {
        @Override
        public Phrase phrase() {
            return new Phrase("no leader: {cause}; {remedy}")
                    .with("cause", cause)
                    .with("remedy", remedy);
        }
    }

    /** A part of the server is unavailable. Nothing was changed. */
    record Unavailable(Phrase cause, Phrase remedy) implements Fault {
        @Override
        public Phrase phrase() {
            return new Phrase("{cause}; {remedy}").with("cause", cause).with("remedy", remedy);
        }
    }

    /**
     * The request timed out, and may or may not have been carried out. A retry is safe only if the
     * request is idempotent.
     *
     * @param cause the reason for the timeout, or an empty phrase if the reason is unknown
     */
    record OutcomeUnknown(Duration waited, Phrase cause) implements Fault {
        public OutcomeUnknown(Duration waited) {
            this(waited, Phrase.EMPTY);
        }

        @Override
        public Phrase phrase() {
            Phrase unknown =
                    new Phrase(
                                    "no outcome within {millis} ms; the request may still have"
                                            + " succeeded")
                            .with("millis", waited.toMillis());
            return cause.isEmpty()
                    ? unknown
                    : unknown.plus(new Phrase(" ({cause})").with("cause", cause));
        }
    }

    Phrase phrase();

    /** Returns the English message, which Nacos' APIs and the log files show. */
    default String message() {
        return phrase().english();
    }
}
