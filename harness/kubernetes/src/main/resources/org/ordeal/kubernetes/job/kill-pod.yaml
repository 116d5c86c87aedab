# Sends SIGKILL to all processes of a container, from its node. Process 1 of a container ignores
# signals from within, and a deletion without a grace period is no kill: it still sends SIGTERM.
apiVersion: v1
kind: Pod
metadata: {generateName: ordeal-kill-, labels: {{labels}}}
spec:
  nodeName: {{node}}
  hostPID: true
  restartPolicy: Never
  activeDeadlineSeconds: 120
  automountServiceAccountToken: false
  imagePullSecrets: {{pullSecrets}}
  tolerations: [{operator: Exists}]
  containers:
    - name: kill
      image: {{image}}
      env: [{name: CONTAINER, value: {{container}}}]
      command:
        - sh
        - -c
        - |
          [ "${#CONTAINER}" -ge 32 ] || exit 3
          pids=`grep -lF "$CONTAINER" /proc/[0-9]*/cgroup 2>/dev/null | cut -d/ -f3`
          [ -n "$pids" ] || exit 4
          kill -9 $pids || true
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 500m, memory: 64Mi}}
      securityContext:
        runAsUser: 0
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL], add: [KILL]}
