# n208 can be switched off: by a Job, whose agent the demo stands in for.
apiVersion: v1
kind: PodTemplate
metadata: {name: power-switch}
template:
  spec:
    restartPolicy: Never
    containers: [{name: agent, image: none}]
---
apiVersion: quorate.io/v1alpha1
kind: FencingMethod
metadata: {name: power-switch}
spec:
  order: 10
  nodeSelector: {matchLabels: {kubernetes.io/hostname: n208}}
  type: Job
  timeout: 1m
  job: {podTemplate: power-switch}
