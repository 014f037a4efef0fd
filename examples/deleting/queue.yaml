apiVersion: messaging.example/v1
kind: Queue
metadata:
  name: invoices
  namespace: messaging
