# This pod does nothing. It stands in for a real operator.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: operator
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: operator
    spec:
      containers:
        - name: operator
          image: registry.k8s.io/pause:3.10
