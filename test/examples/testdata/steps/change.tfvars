#   ~ ConfigMap/NAMESPACE/shop: data.colour
#   ~ ConfigMap/NAMESPACE/tools: data.colour

colour = "blue"
