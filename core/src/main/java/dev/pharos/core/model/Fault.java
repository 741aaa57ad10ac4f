package dev.pharos.core.model;

import java.time.Duration;

/**
 * Reason why a request is refused. Each API maps faults by a {@code switch} without default, so
 * that a new fault does not compile until every API defines its response. Texts are for people:
 * code tells faults apart by their type and {@link Topic}.
 */
public sealed interface Fault {
    /** Thing that a fault is about, where an API has a status or code of its own for it. */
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
                            : value.substring(0, SHOWN_MAX) + "… (" + value.length() + " long)";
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

    /** The state of the object forbids the request: it exists already, or is in use. */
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

    /** Compare-and-set found other content than the caller had read. */
    record Conflict(ConfigKey key, String expectedMd5, String foundMd5) implements Fault {
        @Override
        public String message() {
            if (expectedMd5.equals(foundMd5)) {
                return "configuration " + key + ": its type or its metadata has changed";
            }
            return "configuration "
                    + key
                    + ": md5 is "
                    + orNone(foundMd5)
                    + " (expected: "
                    + orNone(expectedMd5)
                    + ")";
        }

        private static String orNone(String md5) {
            return md5.isEmpty() ? "none" : md5;
        }
    }

    /** The caller is authenticated but lacks the permission. */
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

    /** A value exceeds a limit. Unit: that of the field, such as bytes, characters or a count. */
    record TooLarge(Topic topic, String field, long size, long limit) implements Fault {
        public TooLarge(String field, long size, long limit) {
            this(Topic.OTHER, field, size, limit);
        }

        @Override
        public String message() {
            return field + ": " + size + " (expected: at most " + limit + ")";
        }
    }

    /** A bounded queue is full. The request was not started and may be repeated. */
    record Busy(String queue, long limit) implements Fault {
        @Override
        public String message() {
            return queue + " is full (" + limit + " waiting); try again in a moment";
        }
    }

    /** A durable write needs a leader and there is none. Nothing was changed. */
    record NoLeader(String cause, String remedy) implements Fault {
        @Override
        public String message() {
            return "no leader: " + cause + "; " + remedy;
        }
    }

    /** A part of the server is out of service. Nothing was changed. */
    record Unavailable(String cause, String remedy) implements Fault {
        @Override
        public String message() {
            return cause + "; " + remedy;
        }
    }

    /**
     * The outcome is unknown: the request may have been carried out. Repeating it is safe only if
     * it is idempotent.
     *
     * @param cause why no outcome is to be expected soon; empty if that is not known
     */
    record OutcomeUnknown(Duration waited, String cause) implements Fault {
        public OutcomeUnknown(Duration waited) {
            this(waited, "");
        }

        @Override
        public String message() {
            String unknown = "no outcome within " + waited.toMillis() + " ms; it may have happened";
            return cause.isEmpty() ? unknown : unknown + " (" + cause + ")";
        }
    }

    /** Returns one sentence for people: the value found and the value expected. */
    String message();
}
