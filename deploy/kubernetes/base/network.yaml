# Clients may connect from anywhere in the Kubernetes cluster, peers only from the other nodes, and
# Prometheus only from the namespace "monitoring".
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lockstep
  labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}, {port: grpc}]
    - ports: [{port: peer}]
      from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep}
    - ports: [{port: admin}]
      from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
