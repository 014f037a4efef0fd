# The plan fails for this CRD, unless it is skipped.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: skipped
