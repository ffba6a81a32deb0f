# Scrapes the nodes' admin addresses. The alerts and the dashboard need a job name that starts with
# "lockstep". compose.yaml uses this file. `lockstep up` writes a copy with the addresses of its
# nodes into its directory, and overwrites that copy at each start.
global:
  scrape_interval: 5s
  evaluation_interval: 15s

rule_files: [rules.yml]

scrape_configs:
  - job_name: lockstep
    static_configs:
      - targets: ["lockstep-1:16901", "lockstep-2:16901", "lockstep-3:16901"]
