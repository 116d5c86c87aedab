# Runs one command of Ordeal in each pod. See PodMain.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{name}}
  labels: {{labels}}
spec:
  completionMode: Indexed
  completions: {{shards}}
  parallelism: {{shards}}
  backoffLimitPerIndex: {{retries}}
  podReplacementPolicy: Failed
  # A verdict or a refusal is no reason to start a pod again.
  podFailurePolicy:
    rules:
      - {action: FailIndex, onExitCodes: {operator: In, values: [1, 2, 64, 70, 75]}}
  template:
    metadata:
      labels: {{labels}}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: ordeal
          image: {{image}}
          command: [/opt/jre/bin/java, -Xmx48m, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                    -cp, /app/lib/*, org.ordeal.kubernetes.job.PodMain]
          # Without a request, a pod gets next to no processor time beside one that has a request.
          resources:
            requests: {cpu: {{cpu}}, memory: {{memory}}}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts: [{name: work, mountPath: /data}]
      volumes: [{name: work, emptyDir: {}}]
