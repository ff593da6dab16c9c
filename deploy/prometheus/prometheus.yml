# For docker compose. On Kubernetes the same alerts.yml goes into your Prometheus, which finds the pods by their
# annotations; keep the job name and the label `process` (docs/operate/run/monitoring.md).
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files:
  - alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: [alertmanager:9093]

scrape_configs:
  - job_name: onehall
    static_configs:
      - targets:
          - relay-identity:8001
          - relay-cases:8001
          - relay-rating:8001
          - webhooks-cases:8001
          - logout-identity:8001
          - registries-cases:8001
          - sender-notify:8001
          - identity:8001
          - cases:8001
          - notify:8001
          - rating:8001
          - gateway:8001
    # a process that only some have: without it, its name leads nowhere
    dns_sd_configs:
      - names: [seals-cases]
        type: A
        port: 8001
    relabel_configs:
      - source_labels: [__address__]
        regex: (.+):\d+
        target_label: process
      - source_labels: [__meta_dns_name]
        regex: (.+)
        target_label: process

  - job_name: rabbitmq
    static_configs:
      - targets: [rabbitmq:15692]

  - job_name: prometheus
    static_configs:
      - targets: [127.0.0.1:9090]
