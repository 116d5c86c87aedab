# In the shape of the controller mode of apache/rocketmq-operator.
apiVersion: v1
kind: ConfigMap
metadata: {name: shop-settings}
data:
  BROKER_MEM: " -Xms1g -Xmx1g -Xmn512m "
  broker-common.conf: |
    fileReservedTime=96
    flushDiskType=ASYNC_FLUSH
    brokerRole=ASYNC_MASTER
---
apiVersion: rocketmq.apache.org/v1alpha1
kind: Broker
metadata: {name: shop}
spec:
  size: 1
  clusterMode: CONTROLLER
  replicaPerGroup: 1
  nameServers: ""
  brokerImage: example/rocketmq-broker:5.3.3
  resources: {limits: {memory: 4Gi}}
  storageMode: StorageClass
  env:
    - name: BROKER_MEM
      valueFrom: {configMapKeyRef: {name: shop-settings, key: BROKER_MEM}}
  volumes:
    - name: settings
      configMap:
        name: shop-settings
        items: [{key: broker-common.conf, path: broker-common.conf}]
---
apiVersion: rocketmq.apache.org/v1alpha1
kind: NameService
metadata: {name: names}
spec: {size: 1, nameServiceImage: "example/rocketmq-nameserver:5.3.3"}
---
apiVersion: rocketmq.apache.org/v1alpha1
kind: Controller
metadata: {name: controllers}
spec: {size: 1, controllerImage: "example/rocketmq-controller:5.3.3"}
