apiVersion: v2
name: quorate
description: Keeps workloads that must not run twice running on exactly one node of an ordered list.
type: application
version: 0.2.0
appVersion: 0.2.0
# ValidatingAdmissionPolicies (admissionregistration.k8s.io/v1) are there since 1.30.
kubeVersion: ">=1.30.0-0"
keywords: [failover, high-availability, quorum, fencing, singleton]
