# Gets the results of a Job that no command waits for.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{name}}, labels: {{labels}}}
spec:
  accessModes: [{{mode}}]
  resources: {requests: {storage: 10Gi}}
