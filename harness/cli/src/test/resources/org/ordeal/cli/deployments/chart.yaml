# In the shape of the rendered Helm chart of apache/rocketmq-docker: one file for each pod.
apiVersion: v1
kind: ConfigMap
metadata: {name: shop-files}
data:
  shop-0: |
    brokerClusterName=shop
    brokerName=shop-0
    flushDiskType=SYNC_FLUSH
  shop-1: |
    brokerClusterName=shop
    brokerName=shop-1
    flushDiskType=SYNC_FLUSH
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shop}
spec:
  replicas: 2
  serviceName: shop
  template:
    spec:
      containers:
        - name: broker
          image: apache/rocketmq:5.3.3
          command: [/bin/sh]
          args: [-c, "./mqbroker -c /home/rocketmq/conf/$(POD_NAME)"]
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: HEAP_OPTS, value: -Xms1g -Xmx1g}
            - {name: NAMESRV_ADDR, value: "names:9876"}
          resources: {limits: {memory: 4Gi}}
          volumeMounts:
            - {name: files, mountPath: /home/rocketmq/conf}
            - {name: store, mountPath: /home/rocketmq/store, subPath: store}
      volumes: [{name: files, configMap: {name: shop-files}}]
  volumeClaimTemplates: [{metadata: {name: store}}]
