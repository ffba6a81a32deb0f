# The chart with these values is what deploy/kubernetes/base holds. A test compares the two.

# Nodes that found the cluster: 1, 3 or 5. Nodes that are added later count in joined.
nodes: 3

# Nodes that joined later; docs/deployment.md shows how each is added.
joined: 0

# New ids of nodes that were replaced, by the number of their pod: {2: 102} if node 102 runs in place of node 2. See docs/deployment.md.
replaced: {}

# The chart refuses an upgrade that would end nodes or their TLS, or restart nodes while another is down. The refusal names the number that confirms it, for that one upgrade.
confirm: 0

image:
  repository: lockstep
  tag: "" # the chart's appVersion
  pullPolicy: IfNotPresent
  pullSecrets: [] # names

# Settings of every node by the keys that `lockstep config example` explains, such as raft.tick: 20ms.
# cluster, node, join and peers are the chart's own.
settings:
  insecure: true # plain text: the network is trusted, and limited by networkPolicy
  # Without the following, every pod may read and write all keys. With them, insecure concerns the
  # admin address alone, and secrets must have "certificates".
  # tls.certificate: /secrets/certificates/tls.crt
  # tls.key: /secrets/certificates/tls.key
  # tls.ca: /secrets/certificates/ca.crt
  # tls.client-certificates: required

# Secrets to mount, each at /secrets/NAME, for settings that name files, such as certificates.
secrets: []

storage:
  size: 10Gi
  class: "" # the cluster's default

# Half of the memory limit is for data, see kv.data-bytes-max.
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 1Gi}

# preferred, or required: two nodes never share a machine.
antiAffinity: preferred
nodeSelector: {}
tolerations: []
podAnnotations: {}

networkPolicy:
  enabled: true
  monitoringNamespace: monitoring # whence Prometheus may come

# For the Prometheus operator.
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {} # that your Prometheus selects by
prometheusRule:
  enabled: false
  labels: {}
