apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lockstep
  # The label "founding" is on all pods, because a StatefulSet's selector is immutable.
  labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep, app.kubernetes.io/component: founding}
spec:
  replicas: 3 # the initial members, as in LOCKSTEP_PEERS; ../joined adds more
  ordinals: {start: 1} # a pod's ordinal is its node's ID
  serviceName: lockstep-peers
  podManagementPolicy: Parallel # the initial members wait for each other
  selector:
    matchLabels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep, app.kubernetes.io/component: founding}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep, app.kubernetes.io/component: founding}
    spec:
      # Service links would add variables such as LOCKSTEP_PORT, which are not valid settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: lockstep, app.kubernetes.io/instance: lockstep}
      containers:
        - name: lockstep
          image: lockstep:latest
          imagePullPolicy: IfNotPresent
          env:
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: LOCKSTEP_NODE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - name: LOCKSTEP_CLUSTER
              value: lockstep
            # The preStop hook calls the node as a client, so with an access list it needs a token.
            - name: LOCKSTEP_TOKEN
              valueFrom: {secretKeyRef: {name: lockstep-token, key: token, optional: true}}
            - name: LOCKSTEP_INSECURE # no TLS: the NetworkPolicy restricts access
              value: "true"
            - name: LOCKSTEP_PEERS
              value: >-
                1=lockstep-1.lockstep-peers.$(POD_NAMESPACE).svc:16801,http=lockstep-1.lockstep-peers.$(POD_NAMESPACE).svc:8081,grpc=lockstep-1.lockstep-peers.$(POD_NAMESPACE).svc:9081;
                2=lockstep-2.lockstep-peers.$(POD_NAMESPACE).svc:16801,http=lockstep-2.lockstep-peers.$(POD_NAMESPACE).svc:8081,grpc=lockstep-2.lockstep-peers.$(POD_NAMESPACE).svc:9081;
                3=lockstep-3.lockstep-peers.$(POD_NAMESPACE).svc:16801,http=lockstep-3.lockstep-peers.$(POD_NAMESPACE).svc:8081,grpc=lockstep-3.lockstep-peers.$(POD_NAMESPACE).svc:9081
            # The value comes from a ConfigMap, because a change to the pod template would restart
            # all nodes.
            - name: LOCKSTEP_JOINED
              valueFrom: {configMapKeyRef: {name: lockstep-nodes, key: joined, optional: true}}
          ports:
            - {name: http, containerPort: 8081}
            - {name: grpc, containerPort: 9081}
            - {name: peer, containerPort: 16801}
            - {name: admin, containerPort: 16901}
          # The probes run `lockstep healthcheck` instead of the kubelet's HTTP probe. The command
          # has the node's settings, so it uses TLS and presents a certificate if the node requires
          # that.
          startupProbe: # replaying a long log takes time
            exec: {command: [/lockstep, healthcheck, --live]}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 120
          # Liveness ignores the Raft state, so that a loss of quorum restarts no pod.
          livenessProbe:
            exec: {command: [/lockstep, healthcheck, --live]}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            exec: {command: [/lockstep, healthcheck]}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec: {command: [/lockstep, transfer-leader, --if-leader, --linger, 5s, --endpoint, "127.0.0.1:9081"]}
          # Half of the memory limit is available for data; see kv.data-bytes-max.
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
