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
