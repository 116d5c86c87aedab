# The reference NameServer, and a group of three brokers that are spread over the nodes.
# 'ordeal dev images' builds the image. Push it to your registry, then:
#   sed 's|ordeal/broker:2.0.0|IMAGE|' cluster.yaml | kubectl apply -n NAMESPACE -f -
apiVersion: v1
kind: Service
metadata: {name: rocketmq-namesrv}
spec: {selector: {app: rocketmq-namesrv}, ports: [port: 9876]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: rocketmq-namesrv}
spec:
  selector: {matchLabels: {app: rocketmq-namesrv}}
  template:
    metadata: {labels: {app: rocketmq-namesrv}}
    spec:
      containers:
        - name: namesrv
          image: ordeal/broker:2.0.0
          args: [mqnamesrv]
          resources: {requests: {cpu: 100m, memory: 256Mi}}
          readinessProbe: {tcpSocket: {port: 9876}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: brokers}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: rocketmq-broker}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rocketmq-broker}
spec:
  serviceName: brokers
  replicas: 3
  podManagementPolicy: Parallel
  # A broker listens before it has joined its group: give it time before the next one stops.
  minReadySeconds: 5
  selector: {matchLabels: {app: rocketmq-broker}}
  template:
    metadata: {labels: {app: rocketmq-broker}}
    spec:
      securityContext: {fsGroup: 1000}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: rocketmq-broker}}
      containers:
        - name: broker
          image: ordeal/broker:2.0.0
          args: [mqbroker]
          # Without a request, a broker gets next to no processor time beside a pod that has one.
          resources: {requests: {cpu: 250m, memory: 512Mi}}
          env:
            - {name: INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            # Whole names: the pod finds its own in /etc/hosts, while DNS may still have the former address.
            - {name: DOMAIN, value: brokers.$(NAMESPACE).svc.cluster.local}
            - {name: NAMESRV_ADDR, value: "rocketmq-namesrv:9876"}
            - {name: ROCKETMQ_CONF_brokerName, value: g0}
            - {name: ROCKETMQ_CONF_flushDiskType, value: SYNC_FLUSH}
            - {name: ROCKETMQ_CONF_mappedFileSizeCommitLog, value: "67108864"}
            - {name: ROCKETMQ_CONF_enableDLegerCommitLog, value: "true"}
            - {name: ROCKETMQ_CONF_dLegerGroup, value: g0}
            - {name: ROCKETMQ_CONF_dLegerSelfId, value: n$(INDEX)}
            - name: ROCKETMQ_CONF_dLegerPeers
              value: n0-rocketmq-broker-0.$(DOMAIN):40911;n1-rocketmq-broker-1.$(DOMAIN):40911;n2-rocketmq-broker-2.$(DOMAIN):40911
          readinessProbe: {tcpSocket: {port: 10911}, periodSeconds: 2}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# Draining nodes leaves the group its majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: rocketmq-broker}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: rocketmq-broker}}}
