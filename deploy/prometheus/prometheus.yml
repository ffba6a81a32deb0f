# The Prometheus configuration for compose.yaml. Elsewhere, use the same job with your nodes' admin
# addresses as its targets. The alerts and the dashboard need a job name that starts with
# "lockstep".
global:
  scrape_interval: 5s
  evaluation_interval: 15s

rule_files: [rules.yml]

scrape_configs:
  - job_name: lockstep
    static_configs:
      - targets: ["lockstep-1:16901", "lockstep-2:16901", "lockstep-3:16901"]
