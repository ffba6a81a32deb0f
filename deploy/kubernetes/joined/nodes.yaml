# The IDs of the nodes that joined after the bootstrap, by pod ordinal: 2=102 means that node 102
# has replaced node 2. A pod reads this when it starts.
apiVersion: v1
kind: ConfigMap
metadata:
  name: lockstep-nodes
  labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep}
data:
  joined: "4=4"
