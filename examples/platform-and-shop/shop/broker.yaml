# The platform owns this ConfigMap. The shop only waits for it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: broker
  annotations:
    terraform-provider-component/reconcile-policy: never
    terraform-provider-component/ready-when: "object.data.clients == 'accepted'"
    terraform-provider-component/apply-order: "-1" # the next wave starts when the condition holds
