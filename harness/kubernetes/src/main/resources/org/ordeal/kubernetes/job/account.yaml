# The rights of an audit's Job, in its own namespace only.
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{name}}, labels: {{labels}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{name}}, labels: {{labels}}}
rules: {{rules}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{name}}, labels: {{labels}}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{name}}}
subjects: [{kind: ServiceAccount, name: {{name}}, namespace: {{namespace}}}]
