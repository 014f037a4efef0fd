#   ~ ConfigMap/NAMESPACE/main: data.step

step = "2"
