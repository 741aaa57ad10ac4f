# promtool test rules alerts-test.yml
# Each alert has a case in which it fires, and one in which it does not. A value lasts a minute.
rule_files:
  - alerts.yml

tests:
  - name: all nodes are down, after only one was
    interval: 1m
    input_series:
      - { series: 'up{job="shop/pharos", instance="a"}', values: 0x10 }
      - { series: 'up{job="shop/pharos", instance="b"}', values: 1x4 0x5 }
      - { series: 'up{job="other", instance="c"}', values: 0x10 }
    alert_rule_test:
      - { alertname: PharosDown, eval_time: 4m }
      - alertname: PharosDown
        eval_time: 7m
        exp_alerts:
          - exp_labels: { severity: critical, job: shop/pharos }
            exp_annotations: &down
              summary: No node answers Prometheus. Run pharos doctor on each.

  - name: all pods of one of two clusters are gone
    interval: 1m
    input_series:
      - { series: 'up{job="pharos", instance="a"}', values: 1 1 stale }
      - { series: 'up{job="pharos-2", instance="b"}', values: 1x10 }
    alert_rule_test:
      - alertname: PharosDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: critical, job: pharos }
            exp_annotations: *down

  - name: no job has pharos in its name
    interval: 1m
    input_series:
      - { series: 'up{job="other", instance="a"}', values: 1x10 }
    alert_rule_test:
      - alertname: PharosDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: *down

  - name: one of two clusters loses its leader
    interval: 1m
    input_series:
      - { series: 'pharos_node_role{job="pharos", instance="a", node="a", role="LEADER"}', values: 1x4 stale }
      - { series: 'pharos_node_role{job="pharos", instance="a", node="b", role="UNKNOWN"}', values: 1x10 }
      - { series: 'pharos_node_role{job="pharos-2", instance="c", node="c", role="LEADER"}', values: 1x10 }
    alert_rule_test:
      - { alertname: PharosNoLeader, eval_time: 5m }
      - alertname: PharosNoLeader
        eval_time: 7m
        exp_alerts:
          - exp_labels: { severity: critical, job: pharos }
            exp_annotations:
              summary: pharos has no leader. pharos doctor names the missing nodes.

  - name: writes are refused for a moment, and then for long
    interval: 1m
    input_series:
      - { series: 'pharos_writable{job="pharos", instance="a"}', values: 1 0 0 1 0x5 }
    alert_rule_test:
      - { alertname: PharosWritesRefused, eval_time: 2m }
      - alertname: PharosWritesRefused
        eval_time: 7m
        exp_alerts:
          - exp_labels: { severity: critical, job: pharos, instance: a }
            exp_annotations:
              summary: a refuses durable writes. pharos doctor there says why.

  - name: a node restarts, and later stays away from both others
    interval: 1m
    input_series:
      - { series: 'pharos_node_up{job="pharos", instance="a", node="c"}', values: 1 0 0 1 0x10 }
      - { series: 'pharos_node_up{job="pharos", instance="b", node="c"}', values: 1 0 0 1 0x10 }
      - { series: 'pharos_node_up{job="pharos", instance="a", node="b"}', values: 1x14 }
    alert_rule_test:
      - { alertname: PharosNodeDown, eval_time: 2m }
      - alertname: PharosNodeDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: warning, job: pharos, node: c }
            exp_annotations:
              summary: c is out of reach. Start it, or repair the network.

  - name: memory fills
    interval: 1m
    input_series:
      - { series: 'pharos_memory_taken_bytes{job="pharos", instance="a", state="config"}', values: 80x9 81x9 }
      - { series: 'pharos_memory_limit_bytes{job="pharos", instance="a", state="config"}', values: 100x20 }
    alert_rule_test:
      - { alertname: PharosMemoryNearlyFull, eval_time: 9m }
      - alertname: PharosMemoryNearlyFull
        eval_time: 16m
        exp_alerts:
          - exp_labels: { severity: warning, job: pharos, instance: a, state: config }
            exp_annotations:
              summary: a has little memory left for config. Raise JVM_XMX.

  - name: members that disagree raise their own alert
    interval: 1m
    input_series:
      - { series: 'pharos_findings{job="pharos", instance="a", code="security-differs"}', values: 1x20 }
    alert_rule_test:
      - { alertname: PharosMembersDisagree, eval_time: 1m }
      - { alertname: PharosFinding, eval_time: 15m }
      - alertname: PharosMembersDisagree
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, job: pharos, code: security-differs }
            exp_annotations:
              summary: pharos reports security-differs. pharos doctor names the nodes.

  - name: unconfirmed instances raise one alert for a cluster, unless their clients return soon
    interval: 1m
    input_series:
      - { series: 'pharos_unconfirmed_instances{job="pharos", instance="a"}', values: 0 18 0 18x15 }
      - { series: 'pharos_unconfirmed_instances{job="pharos", instance="b"}', values: 0 18 0 17x15 }
      - { series: 'pharos_findings{job="pharos", instance="a", code="instances-unconfirmed"}', values: _x3 1x15 }
    alert_rule_test:
      - { alertname: PharosInstancesUnconfirmed, eval_time: 1m }
      - { alertname: PharosInstancesUnconfirmed, eval_time: 2m }
      - { alertname: PharosFinding, eval_time: 15m }
      - alertname: PharosInstancesUnconfirmed
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: warning, job: pharos }
            exp_annotations:
              summary: pharos keeps 18 unconfirmed instances. pharos doctor says why, and until when.

  - name: one backup counts for the cluster, also while its node is down, until it is too old
    interval: 5m
    input_series:
      - { series: 'pharos_last_backup_timestamp_seconds{job="pharos", instance="a"}', values: 0x119 36000x12 }
      - { series: 'pharos_last_backup_timestamp_seconds{job="pharos", instance="b"}', values: 0x480 }
    alert_rule_test:
      - { alertname: PharosBackupOld, eval_time: 35h }
      - alertname: PharosBackupOld
        eval_time: 38h
        exp_alerts:
          - exp_labels: { severity: warning, job: pharos }
            exp_annotations:
              summary: pharos has no backup from the last 26 hours. Check the job that runs pharos backup.

  - name: each finding raises one alert, and a short one none
    interval: 1m
    input_series:
      - { series: 'pharos_findings{job="pharos", instance="a", code="disk-slow"}', values: 1 1 stale }
      - { series: 'pharos_findings{job="pharos", instance="a", code="certificate-unusable"}', values: 1 1 stale }
      - { series: 'pharos_findings{job="pharos", instance="a", code="node-draining"}', values: 1 1 stale }
      - { series: 'pharos_findings{job="pharos", instance="a", code="disk-nearly-full"}', values: _x5 1x20 }
      - { series: 'pharos_findings{job="pharos", instance="a", code="certificate-expires"}', values: _x5 1x20 }
      - { series: 'pharos_findings{job="pharos", instance="a", code="entry-refused"}', values: _x5 1x20 }
      - { series: 'pharos_findings{job="pharos", instance="a", code="clock-off"}', values: _x5 1x20 }
      - { series: 'pharos_findings{job="pharos", instance="b", code="clock-off"}', values: _x5 1x20 }
    alert_rule_test:
      - { alertname: PharosDisk, eval_time: 1m }
      - { alertname: PharosCertificate, eval_time: 1m }
      - { alertname: PharosFinding, eval_time: 1m }
      - alertname: PharosDisk
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning, job: pharos, instance: a, code: disk-nearly-full }
            exp_annotations:
              summary: a reports disk-nearly-full. Check the disk of its data folder.
      - alertname: PharosCertificate
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning, job: pharos, instance: a, code: certificate-expires }
            exp_annotations:
              summary: a reports certificate-expires. Replace the file; it needs no restart.
      - alertname: PharosFinding
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning, job: pharos, code: clock-off }
            exp_annotations:
              summary: pharos reports clock-off. pharos doctor prints the remedy.
