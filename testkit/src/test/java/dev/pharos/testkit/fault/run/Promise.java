package dev.pharos.testkit.fault.run;

/** Promises that a run judges; {@code docs/reference/reliability.md} has their words. */
enum Promise {
    DURABLE,
    NO_FALSE_ABSENCE,
    SLOW_NODES_WRITE,
    LINEARIZABLE,
    LISTENERS_FOLLOW,
    DEAD_INSTANCES_GO,
    NO_EMPTY_SERVICE,
    LIVE_INSTANCES_STAY,
    DEREGISTERED_INSTANCES_GO,
    SUBSCRIBERS_FOLLOW,
    ONE_HOLDER,
    LOCKS_COME_FREE,
    LINKED_SIDES_AGREE,
    DOCTOR_NAMES_THE_FAULT;

    /** One case in which a promise was broken. */
    record Violation(Promise promise, String text) {}

    Violation broken(String text) {
        return new Violation(this, text);
    }
}
