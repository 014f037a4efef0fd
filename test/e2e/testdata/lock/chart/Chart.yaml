apiVersion: v2
name: lock
version: 1.0.0
