# docs/containers.md explains how to install, upgrade and resize a cluster.

image:
  # Required. No image is published: build one, and push it to your registry.
  repository: ""
  # The chart's appVersion when empty.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Number of nodes: 1, 3, 5 or 7. Change it with helm upgrade, never with kubectl scale.
replicas: 3

# HTTP. gRPC is 1000 above, and the port for other nodes 1000 below. Choose it before the first start.
# A network policy or a mesh must let clients reach HTTP and gRPC, and let the pods reach DNS and all
# three ports of each other, even while they are not ready. A mesh must forward gRPC and the port for
# other nodes as plain TCP. See "Use a network policy or a service mesh" in docs/reference/containers.md.
port: 8848
contextPath: /nacos
clusterDomain: cluster.local

# Any keys of docs/reference/settings.md, such as nacos.core.auth.enabled: true. They go into a ConfigMap, so
# give secret ones as variables from a Secret. A change restarts the nodes one after the other.
# With --set, escape the dots: --set 'settings.nacos\.core\.auth\.enabled=true'
settings: {}
# Further variables, as in a pod, such as JVM_XMX.
env: []

# Secret whose key cluster-secret lets nodes recognize each other. When empty, the first installation
# generates one. Required with helm template and tools built on it, which cannot look that one up.
existingSecret: ""
# To change the secret, name the new Secret in existingSecret and the old Secret here. When all pods
# have restarted, empty this value in a second upgrade.
previousSecret: ""

# To store the configurations in a database, set either mysql.host or postgresql.host. Without a host,
# the configurations are stored on the volumes. Separate several hosts with commas; they share the port.
mysql:
  host: ""
  port: 3306
  database: nacos
  user: nacos
  # Secret with the key password.
  existingSecret: ""
  parameters: connectTimeout=1000&socketTimeout=3000

postgresql:
  host: ""
  port: 5432
  database: nacos
  # The schema that contains the tables. When empty, the user's search path applies, usually public.
  schema: ""
  user: nacos
  # Secret with the key password.
  existingSecret: ""
  # Parameters of the JDBC URL, such as sslmode=verify-full&sslrootcert=/tls/ca.crt. Timeouts are in seconds.
  parameters: ""

# The volume of each node, for data and logs. Kubernetes lets no upgrade change these.
storage:
  size: 10Gi
  # The default class when empty.
  className: ""

# The heap may take a quarter of the memory limit. There is no limit for the CPU, because a throttled
# leader loses its place.
resources:
  requests:
    cpu: 250m
    memory: 1Gi
  limits:
    memory: 2Gi

service:
  type: ClusterIP
  annotations: {}

# Longest time for which a node hands over its lead and its clients before it stops.
drainSeconds: 45
# Time for which a restarted node must be ready before an upgrade stops the next. Each pod that is
# deleted also keeps running for this long.
minReadySeconds: 30
# Longest time for which a deleted pod keeps running because another pod is down, and the majority
# needs it. After that it stops, and the cluster refuses durable writes until one of the two pods
# is back. Keep it well below the grace period of the machines, such as Karpenter's terminationGracePeriod.
majorityWaitSeconds: 43200
# HTTPS, if the HTTP port refuses connections without TLS.
probeScheme: HTTP

# required: never two nodes on one machine. preferred: also for fewer machines than nodes.
antiAffinity: required
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}

# The user of the image. Set this to null where the platform assigns users, as OpenShift does.
podSecurityContext:
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000

# Further volumes, as in a pod, such as a Secret with certificates.
volumes: []
volumeMounts: []

# A CronJob that takes backups. See "Back up every night" in docs/backup.md.
backup:
  enabled: false
  schedule: "15 3 * * *"
  # The number of backups to keep.
  keep: 14
  # The PersistentVolumeClaim for the backups. You create it, so helm uninstall does not delete it.
  existingClaim: ""
  # Secret with the keys user and password: the name and the secret of an administrator's API token.
  existingSecret: ""
  # Further options of pharos backup, such as --cacert=/tls/ca.crt. The job also gets volumes and volumeMounts.
  args: []

# For the Prometheus Operator.
podMonitor:
  enabled: false
  labels: {}
  # With probeScheme HTTPS: as in a PodMonitor, such as ca and serverName.
  tlsConfig: {}
