package dev.pharos.testkit.life;

/** The ways in which Pharos can fail its operator. */
enum Fault {
    /** The healed cluster lacks an acknowledged write that a surviving disk held. */
    LOST_WRITE,
    /** A node answered 404 for such a write, which clients take for a deletion. */
    NOT_FOUND,
    /** A finding called a node missing, although that node answered on its HTTP port. */
    CALLED_MISSING,
    /** The cluster was not healthy after the operator had followed all remedies. */
    NOT_HEALED,
    /** The operator has no action for a finding. */
    UNKNOWN_FINDING,
    /** A printed command failed, and named no better way. */
    COMMAND_FAILED,
    /** The test could not carry out an event. */
    EVENT_FAILED
}
