apiVersion: v2
name: lockstep
description: A linearizable key-value store, replicated by Raft
type: application
version: 0.1.0
appVersion: latest
# The chart needs the label apps.kubernetes.io/pod-index and StatefulSet ordinals.
kubeVersion: ">=1.28.0-0"
home: https://github.com/lockstepdb/lockstep
