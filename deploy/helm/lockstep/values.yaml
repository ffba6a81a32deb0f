# The chart renders only after one of three choices: clients authenticate (see settings), you name
# their pods in networkPolicy.clients, or this value lets every pod read and write all keys.
allowAllPods: false

# The number of initial members: 1, 3 or 5. Nodes that are added later are counted in joined.
nodes: 3

# The number of nodes that joined later. docs/deployment-kubernetes.md shows how to add one.
# With nodes: 1, it must be 0 at the first installation.
joined: 0

# Whether a node whose volume is lost or damaged is replaced without a command: true or false. If
# this is null, an installation turns it on, and an upgrade keeps what the running nodes have.
# `helm template` can't see the running nodes and assumes an installation, so set the value there.
autoReplace: null

# The pods whose node id differs from their ordinal: with {2: 102}, pod 2 runs node 102.
# Only a pod whose earlier node was removed with `member remove` needs this.
replaced: {}

# The chart refuses an upgrade that would remove nodes, drop a protection such as TLS or the access
# list, turn off etcd's API, or restart nodes while another is down. Its error message gives the
# number to set here to confirm that one upgrade.
confirm: 0

image:
  repository: lockstep
  tag: "" # defaults to the chart's appVersion
  pullPolicy: IfNotPresent
  pullSecrets: [] # names

# Settings for all nodes, with the keys of `lockstep config example`, such as raft.tick: 20ms. The
# chart itself sets cluster, node, join and peers. Unless clients authenticate, it adds the names of
# its services and pods to server.allowed-hosts.
settings:
  insecure: true # no TLS: the network is trusted, and restricted by networkPolicy
  # With the following settings, clients authenticate. Then insecure applies only to the admin
  # address, and secrets must list "certificates".
  # tls.certificate: /secrets/certificates/tls.crt
  # tls.key: /secrets/certificates/tls.key
  # tls.ca: /secrets/certificates/ca.crt
  # tls.client-certificates: required
  # With server.access-file, a stopping pod needs a token with the role admin to hand over
  # leadership. Put it under the key "token" of the secret RELEASE-token.

# Serve etcd's API on port 2379 of both services, with the same TLS and access list as HTTP and
# gRPC.
etcd:
  enabled: false

# Secrets to mount, each at /secrets/NAME, for settings that name files, such as certificates.
#
# With cert-manager, the Certificate that all pods share needs these fields. The example is for the
# release "lockstep" in the namespace "lockstep". The wildcard covers the addresses in the member
# list, to which some clients switch.
#
#   uris: ["lockstep:lockstep/node/1", "lockstep:lockstep/node/2", "lockstep:lockstep/node/3"]
#   usages: [server auth, client auth]
#   ipAddresses: [127.0.0.1]
#   dnsNames: [lockstep.lockstep.svc, "*.lockstep-peers.lockstep.svc"]
secrets: []

storage:
  size: 10Gi
  class: "" # defaults to the cluster's default storage class

# Half of the memory limit is available for data; see kv.data-bytes-max.
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 1Gi}

# Pod anti-affinity: "preferred", or "required" so that two nodes never share a machine.
antiAffinity: preferred
nodeSelector: {}
tolerations: []
podAnnotations: {}

# Opens the peer port only to the nodes, and the admin port only to monitoringNamespace.
networkPolicy:
  enabled: true # if this is false, an upgrade needs the permission to get NetworkPolicies
  # If not empty, only these may connect to the ports for clients. The entries are those of `from`
  # in a NetworkPolicy, such as {podSelector: {matchLabels: {app: shop}}}. With serviceMonitor.etcd,
  # name Prometheus too.
  clients: []
  monitoringNamespace: monitoring # the namespace from which Prometheus may connect

# For the Prometheus operator.
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {} # the labels by which your Prometheus selects these objects
  # Also scrape etcd's port, as the job etcd-RELEASE, for etcd's own alerts and dashboard. With TLS,
  # these values take a client certificate from the secret prometheus-client in the release's namespace:
  #
  #   etcd: {enabled: true}
  #   serviceMonitor:
  #     enabled: true
  #     etcd:
  #       enabled: true
  #       tlsConfig:
  #         serverName: lockstep.lockstep.svc
  #         ca: {secret: {name: prometheus-client, key: ca.crt}}
  #         cert: {secret: {name: prometheus-client, key: tls.crt}}
  #         keySecret: {name: prometheus-client, key: tls.key}
  etcd:
    enabled: false
    tlsConfig: {} # of the ServiceMonitor's endpoint; required if the nodes use TLS
prometheusRule:
  enabled: false
  labels: {}
