replicas: 1
image:
  repository: registry.example/store
  tag: "1.0"
serviceAccount:
  annotations:
    team: platform
service:
  ports:
    - name: main
      port: 6379
    - name: metrics
      port: 9090
tolerations:
  - key: platform
    operator: Exists
    effect: NoSchedule
resources:
  requests:
    cpu: 10m
    memory: 32Mi
  limits:
    memory: 64Mi
settings:
  log:
    level: info
    format: json
  eviction: allkeys-lru
  snapshot: 15m
