package dev.pharos.core.model;

import java.time.Duration;

/**
 * The reason why a request failed. Each API maps faults in a {@code switch} without a default, so a
 * new fault does not compile until every API defines a response for it.
 *
 * <p>The message is only for people. Code must distinguish faults by their type and their {@link
 * Topic}.
 */
public sealed interface Fault {
    /**
     * The kind of object that a fault is about. Add a topic only if an API needs a special status
     * or error code for that kind of object.
     */
    enum Topic {
        SERVICE("service"),
        INSTANCE("instance"),
        NAMESPACE("namespace"),
        MCP_SERVER("MCP server"),
        MCP_VERSION("MCP version"),
        AGENT("agent"),
        AGENT_VERSION("agent version"),
        REQUEST("change request"),
        WEIGHT("weight"),
        SELECTOR("selector"),
        NODE_STATE("state"),
        ACCEPTED_TYPE("Accept"),
        BODY("body"),
        OTHER("");

        private final String word;

        Topic(String word) {
            this.word = word;
        }
    }

    /** A value that the caller sent is invalid. */
    record Invalid(Topic topic, String field, String value, String expected) implements Fault {
        private static final int SHOWN_MAX = 100;

        public Invalid(String field, String value, String expected) {
            this(Topic.OTHER, field, value, expected);
        }

        @Override
        public String message() {
            String shown =
                    value.length() <= SHOWN_MAX
                            ? value
                            : value.substring(0, SHOWN_MAX)
                                    + "… ("
                                    + value.length()
                                    + " characters)";
            return field
                    + ": "
                    + (shown.isEmpty() ? "missing" : shown)
                    + " (expected: "
                    + expected
                    + ")";
        }
    }

    /** The requested object does not exist. */
    record NotFound(Topic topic, String kind, String name) implements Fault {
        public NotFound(Topic topic, String name) {
            this(topic, topic.word, name);
        }

        public NotFound(String kind, String name) {
            this(Topic.OTHER, kind, name);
        }

        @Override
        public String message() {
            return kind + " " + name + " not found";
        }
    }

    /**
     * The current state of an object does not allow the request. For example, the object already
     * exists or is in use.
     */
    record FailedPrecondition(Topic topic, String kind, String name, String reason)
            implements Fault {
        public FailedPrecondition(Topic topic, String name, String reason) {
            this(topic, topic.word, name, reason);
        }

        public FailedPrecondition(String kind, String name, String reason) {
            this(Topic.OTHER, kind, name, reason);
        }

        @Override
        public String message() {
            return kind + " " + name + ": " + reason;
        }
    }

    /** A compare-and-set failed because the configuration has changed since the caller read it. */
    record Conflict(ConfigKey key, String expectedMd5, String foundMd5) implements Fault {
        @Override
        public String message() {
            String config = "configuration " + key;
            if (expectedMd5.equals(foundMd5)) {
                return config + ": its type or its metadata has changed";
            }
            String expected = " (expected: " + orNone(expectedMd5) + ")";
            return config + ": md5 is " + orNone(foundMd5) + expected;
        }

        private static String orNone(String md5) {
            return md5.isEmpty() ? "none" : md5;
        }
    }

    /** The caller is authenticated but does not have the required permission. */
    record Denied(String action, String resource) implements Fault {
        @Override
        public String message() {
            return "no permission to " + action + " " + resource;
        }
    }

    /** The caller could not be authenticated. */
    record Unauthenticated(String reason) implements Fault {
        @Override
        public String message() {
            return reason;
        }
    }

    /**
     * A value exceeds a limit. The unit depends on the field, and may be bytes, characters or a
     * count.
     */
    record TooLarge(Topic topic, String field, long size, long limit) implements Fault {
        public TooLarge(String field, long size, long limit) {
            this(Topic.OTHER, field, size, limit);
        }

        @Override
        public String message() {
            return field + ": " + size + " (expected: at most " + limit + ")";
        }
    }

    /** A bounded queue is full. The request was not started, so it is safe to retry. */
    record Busy(String queue, long limit) implements Fault {
        @Override
        public String message() {
            return queue + " is full (" + limit + " waiting); try again in a moment";
        }
    }

    /** A durable write failed because the cluster has no leader. Nothing was changed. */
    record NoLeader(String cause, String remedy) implements Fault {
        @Override
        public String message() {
            return "no leader: " + cause + "; " + remedy;
        }
    }

    /** A part of the server is unavailable. Nothing was changed. */
    record Unavailable(String cause, String remedy) implements Fault {
        @Override
        public String message() {
            return cause + "; " + remedy;
        }
    }

    /**
     * The request timed out, and may or may not have been carried out. A retry is safe only if the
     * request is idempotent.
     *
     * @param cause the reason for the timeout, or an empty string if the reason is unknown
     */
    record OutcomeUnknown(Duration waited, String cause) implements Fault {
        public OutcomeUnknown(Duration waited) {
            this(waited, "");
        }

        @Override
        public String message() {
            String unknown =
                    "no outcome within "
                            + waited.toMillis()
                            + " ms; the request may still have succeeded";
            return cause.isEmpty() ? unknown : unknown + " (" + cause + ")";
        }
    }

    /** Returns the error message that is shown to people. */
    String message();
}
