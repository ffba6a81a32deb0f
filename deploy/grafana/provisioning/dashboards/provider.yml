# Grafana takes DASHBOARDS_PATH from its environment. compose.yaml and ../../run set it to this
# directory.
apiVersion: 1
providers:
  - name: lockstep
    type: file
    options:
      path: $DASHBOARDS_PATH
