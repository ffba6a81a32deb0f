# Grafana takes PROMETHEUS_URL from its environment. compose.yaml and ../../run set it.
apiVersion: 1
datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    access: proxy
    url: $PROMETHEUS_URL
    isDefault: true
    jsonData:
      timeInterval: 5s # the scrape interval
