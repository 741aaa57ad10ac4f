# A Prometheus for the three nodes of the README. One job is one cluster, with pharos in its name.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: pharos
    metrics_path: /nacos/actuator/prometheus
    # For nodes with TLS:
    # scheme: https
    # tls_config: { ca_file: /etc/pharos/ca.pem }
    static_configs:
      - targets: [127.0.0.1:8850, 127.0.0.1:8851, 127.0.0.1:8852]
