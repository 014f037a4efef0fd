apiVersion: apps/v1
kind: Deployment
metadata: {name: pages}
spec:
  selector: {matchLabels: {app: pages}}
  template:
    metadata:
      labels: {app: pages}
    spec:
      containers:
        - name: pages
          image: registry.example/pages:1.0
          resources: {limits: {memory: 64Mi}}
          envFrom: [{configMapRef: {name: pages}}, {secretRef: {name: pages}}]
