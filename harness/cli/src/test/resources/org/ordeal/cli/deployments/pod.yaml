# In the shape of the Kubernetes template of apache/rocketmq-docker: two servers in one pod.
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  template:
    spec:
      containers:
        - name: broker
          image: apache/rocketmq:5.3.3
          command: [sh, mqbroker, -n, "localhost:9876"]
          volumeMounts: [{name: store, mountPath: /home/rocketmq/store}]
        - name: names
          image: apache/rocketmq:5.3.3
          command: [sh, mqnamesrv]
      volumes: [{name: store, hostPath: {path: /srv/shop/store}}]
