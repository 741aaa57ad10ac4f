# Alert rules for Prometheus; see docs/monitoring.md. One job is one cluster.
groups:
  - name: pharos
    rules:
      # Without an answer there are no metrics of Pharos, so only the name of the job tells what it is.
      # A job whose targets are all gone is remembered for a day.
      - alert: PharosDown
        expr: >-
          max by (job) (up{job=~".*pharos.*"}) == 0
          or count by (job) (last_over_time(up{job=~".*pharos.*"}[1d])) unless count by (job) (up)
          or absent(last_over_time(up{job=~".*pharos.*"}[1d]))
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No node answers Prometheus. Run pharos doctor on each.

      # pharos_node_role, because a Nacos in another job reports leaderStatus too.
      - alert: PharosNoLeader
        expr: count by (job) (pharos_node_role) unless on (job) pharos_node_role{role="LEADER"}
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has no leader. pharos doctor names the missing nodes."

      - alert: PharosWritesRefused
        expr: pharos_writable == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} refuses durable writes. pharos doctor there says why."

      - alert: PharosNodeDown
        expr: count by (job, node) (pharos_node_up == 0)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is out of reach. Start it, or repair the network."

      # Every node counts the instances of the whole cluster, so the counts must not be added.
      - alert: PharosInstancesUnconfirmed
        expr: max by (job) (pharos_unconfirmed_instances) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} keeps {{ $value }} unconfirmed instances. pharos doctor says why, and until when."

      - alert: PharosMemoryNearlyFull
        expr: pharos_memory_taken_bytes / pharos_memory_limit_bytes > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has little memory left for {{ $labels.state }}. Raise JVM_XMX."

      - alert: PharosDisk
        expr: pharos_findings{code=~"disk-.*"}
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reports {{ $labels.code }}. Check the disk of its data folder."

      - alert: PharosCertificate
        expr: pharos_findings{code=~"certificate-.*"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reports {{ $labels.code }}. Replace the file; it needs no restart."

      # Only the node that has served a backup knows its time, and that node may be down now. A cluster
      # without any backup has the time 0, so the alert fires for it too.
      - alert: PharosBackupOld
        expr: time() - max by (job) (max_over_time(pharos_last_backup_timestamp_seconds[26h])) > 26 * 3600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has no backup from the last 26 hours. Check the job that runs pharos backup."

      - alert: PharosMembersDisagree
        expr: count by (job, code) (pharos_findings{code=~"security-differs|store-differs"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} reports {{ $labels.code }}. pharos doctor names the nodes."

      # All findings that no rule above stands for, once for a cluster.
      - alert: PharosFinding
        expr: >-
          count by (job, code) (pharos_findings{code!~"disk-.*|certificate-.*|entry-.*|instances-unconfirmed|memory-nearly-full|no-leader|no-majority|writes-refused|security-differs|store-differs"})
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} reports {{ $labels.code }}. pharos doctor prints the remedy."
