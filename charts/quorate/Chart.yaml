apiVersion: v2
name: quorate
description: A Kubernetes operator that runs at most one instance of a workload and fails it over between the nodes that you list.
type: application
version: 0.3.0
appVersion: 0.3.0
# ValidatingAdmissionPolicies (admissionregistration.k8s.io/v1) are available from Kubernetes 1.30.
kubeVersion: ">=1.30.0-0"
keywords: [failover, high-availability, quorum, fencing, singleton]
