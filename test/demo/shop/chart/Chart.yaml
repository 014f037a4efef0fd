apiVersion: v2
name: shop
description: The shop of the demo. It has no cluster-scoped objects, because the demo can run in a real cluster.
version: 0.1.0
