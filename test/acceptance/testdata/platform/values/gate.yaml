replicas: 1
image:
  repository: registry.example/gate
  tag: "1.0"
serviceAccount:
  annotations:
    team: platform
service:
  ports:
    - name: main
      port: 443
    - name: metrics
      port: 9090
podAnnotations:
  prometheus.io/scrape: "true"
  prometheus.io/port: "9090"
tolerations:
  - key: platform
    operator: Exists
    effect: NoSchedule
resources:
  requests:
    cpu: 10m
    memory: 32Mi
settings:
  log:
    level: info
    format: json
  registries:
    - registry.example
  exempt:
    - kube-system
