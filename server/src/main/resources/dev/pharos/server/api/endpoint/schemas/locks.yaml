responses:
  GET /lock/list: LockPage
schemas:
  LockPage:
    (extends): Page
    pageItems: Lock[]
  Lock:
    key: string
    type: enum(NACOS_LOCK, REENTRANT, NON_REENTRANT)
    waiters: integer
    owner?: string -- Absent if the lock is free. Empty if the client has sent no owner id.
    leaseMillis?: integer -- Absent if the lock is free.
    ip?: string -- The address of the holder. Absent unless the holder is connected to this node.
    remainingMillis?: integer -- The time until the lease or the reservation ends. Absent unless this node is the leader.
