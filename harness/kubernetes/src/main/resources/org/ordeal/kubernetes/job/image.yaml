# Shows whether an image can be pulled. Nothing of the image is run: the command does not exist.
apiVersion: v1
kind: Pod
metadata: {generateName: ordeal-image-, labels: {{labels}}}
spec:
  restartPolicy: Never
  activeDeadlineSeconds: 600
  automountServiceAccountToken: false
  imagePullSecrets: {{pullSecrets}}
  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: image
      image: {{image}}
      command: [/ordeal-runs-nothing]
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 100m, memory: 64Mi}}
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
