# Alerts for Prometheus: the chart makes a PrometheusRule of this file, and Prometheus loads it as it is (rule_files).
# critical: somebody has to get up. warning: during working hours.
groups:
- name: quorate
  rules:
  # The operator that leads tells of the groups. While another one takes over, nobody does, and alerts go on.
  - alert: QuorateGroupStalled
    expr: max by (namespace, group, reason) (quorate_group_problem{condition="Stalled"})
    for: 1m
    keep_firing_for: 5m
    labels: {severity: critical}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} needs a person ({{ $labels.reason }})
      description: >-
        The message of Stalled names the commands that help:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#stalled-is-true

  # A group that was to be stopped is Ready without a quorum.
  - alert: QuorateGroupWithoutQuorum
    expr: >-
      max by (namespace, group) (quorate_group_problem{condition="Quorate"})
      and on (namespace, group) quorate_group_problem{condition="Ready"}
    for: 3m
    keep_firing_for: 5m
    labels: {severity: critical}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} has no quorum
      description: >-
        Too few of its nodes respond. status.owners says which are missing:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#stalled-is-false-and-the-group-is-not-ready

  - alert: QuorateGroupNotReady
    expr: >-
      max by (namespace, group) (quorate_group_problem{condition="Ready"})
      unless on (namespace, group) quorate_group_problem{condition=~"Stalled|Quorate"}
    for: 15m
    keep_firing_for: 5m
    labels: {severity: critical}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} is not ready
      description: >-
        The message of Ready says what it waits for:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#stalled-is-false-and-the-group-is-not-ready

  - alert: QuorateGroupWithoutMargin
    expr: >-
      min by (namespace, group) (quorate_group_spare_owners) == 0
      unless on (namespace, group) quorate_group_problem{condition="Quorate"}
    for: 15m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} stops if one more of its nodes is lost
      description: >-
        A node is missing already. status.owners says which:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#one-more-lost-node-would-stop-a-group

  # The other reasons are somebody's wish, or have an alert of their own.
  - alert: QuorateGroupCannotFailOver
    expr: >-
      max by (namespace, group, reason) (quorate_group_problem{condition="ReadyToFailOver",
      reason!~"Paused|NotQuorate|NoMargin"})
    for: 15m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} could not fail over ({{ $labels.reason }})
      description: >-
        It runs, but would not survive the loss of its node. The message of ReadyToFailOver says why:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#a-group-could-not-fail-over

  - alert: QuorateFencingMethodNotReady
    expr: max by (method) (quorate_fencing_method_ready) == 0
    for: 15m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: FencingMethod {{ $labels.method }} cannot be used
      description: "It fences no node. What would help: kubectl get fencingmethods -o wide"
      runbook_url: docs/runbook.md#fencing-fails

  # A count that begins with the failure has nothing to increase from. What happened at night is still there at noon.
  - alert: QuorateFenceFailed
    expr: >-
      sum by (method) (increase(quorate_fence_attempts_total{result!="Succeeded"}[12h])) > 0
      or sum by (method) (max_over_time(quorate_fence_attempts_total{result!="Succeeded"}[12h])
      unless max_over_time(quorate_fence_attempts_total{result!="Succeeded"}[12h] offset 12h)) > 0
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: FencingMethod {{ $labels.method }} has failed to fence a node within the last 12 hours
      description: "Which node, and why: kubectl get nodefences -o yaml"
      runbook_url: docs/runbook.md#fencing-fails

  - alert: QuorateFailoverLate
    expr: >-
      sum by (namespace, group) (increase(quorate_failovers_late_total[12h])) > 0
      or sum by (namespace, group) (max_over_time(quorate_failovers_late_total[12h])
      unless max_over_time(quorate_failovers_late_total[12h] offset 12h)) > 0
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} took longer to fail over than its objective permits
      description: >-
        status.history says what took how long:
        kubectl get rg -n {{ $labels.namespace }} {{ $labels.group }} -o yaml
      runbook_url: docs/runbook.md#a-failover-took-too-long

  - alert: QuorateNoLeader
    expr: absent(quorate_leader == 1)
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: No operator looks after groups
      description: "What runs goes on, but nothing is started or moved. See kubectl get pods -n quorate-system -l app.kubernetes.io/component=operator"
      runbook_url: docs/runbook.md#no-operator-is-leader-or-an-operator-cannot-reach-the-api-server

  # The age begins anew each time that the operator does, which is every few minutes while it hears nothing.
  - alert: QuorateOperatorBlind
    expr: quorate_api_contact_age_seconds > 60
    for: 2m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: Operator {{ or $labels.pod $labels.instance }} has not heard from the API server for {{ $value | humanizeDuration }}
      description: "It cannot lead. See kubectl logs -n {{ $labels.namespace }} {{ $labels.pod }}"
      runbook_url: docs/runbook.md#no-operator-is-leader-or-an-operator-cannot-reach-the-api-server
