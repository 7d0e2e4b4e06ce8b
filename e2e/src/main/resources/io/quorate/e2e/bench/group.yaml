apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata: {name: db}
spec:
  nodes: [n1, n2, n3]
