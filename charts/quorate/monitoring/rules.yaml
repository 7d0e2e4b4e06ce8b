# Prometheus alerting rules. The chart turns this file into a PrometheusRule; Prometheus can also load it directly (rule_files).
# A critical alert should page the on-call engineer. A warning can wait for working hours.
groups:
- name: quorate
  rules:
  # Only the leader reports group metrics. keep_firing_for keeps alerts active while the leader changes.
  - alert: QuorateGroupStalled
    expr: max by (namespace, group, reason) (quorate_group_problem{condition="Stalled"})
    for: 1m
    keep_firing_for: 5m
    labels: {severity: critical}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} needs manual intervention ({{ $labels.reason }})
      description: >-
        The message of the Stalled condition includes the commands to run:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#stalled-is-true

  # Also covers a group whose status cannot be written, and so does not show the failure.
  - alert: QuorateGroupNotReconciled
    expr: >-
      max by (namespace, group) (quorate_group_reconcile_failing)
      unless on (namespace, group) quorate_group_problem{condition="Stalled"}
    for: 1m
    keep_firing_for: 5m
    labels: {severity: critical}
    annotations:
      summary: Quorate cannot reconcile group {{ $labels.namespace }}/{{ $labels.group }}
      description: "The group's status may be out of date, and it may not fail over. The leader's log has the error."
      runbook_url: docs/runbook.md#a-group-is-not-reconciled

  - alert: QuorateGroupLacksOwners
    expr: max by (namespace, group) (quorate_group_problem{condition="OwnersSelected"})
    for: 30m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} cannot replace an owner
      description: >-
        The condition OwnersSelected says what is missing:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#a-group-lacks-owners

  - alert: QuoratePodHeld
    expr: max by (namespace, group) (quorate_group_held_pods)
    for: 15m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: A pod with the label of group {{ $labels.namespace }}/{{ $labels.group }} never starts
      description: >-
        status.heldPods names the pod and the remedy:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#a-pod-stays-at-the-scheduling-gate

  - alert: QuorateGroupLosesPackets
    expr: max by (namespace, group, node) (quorate_group_packet_loss)
    for: 2m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: Node {{ $labels.node }} keeps losing packets to other owners of group {{ $labels.namespace }}/{{ $labels.group }}
      description: >-
        Clients may be affected although the group is ready. Its event PacketLoss names the nodes:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#packet-loss

  - alert: QuorateGroupFailedOver
    expr: >-
      sum by (namespace, group) (increase(quorate_group_failovers_total[12h])) > 0
      or sum by (namespace, group) (max_over_time(quorate_group_failovers_total[12h])
      unless max_over_time(quorate_group_failovers_total[12h] offset 12h)) > 0
    for: 1m
    labels: {severity: info}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} has failed over within the last 12 hours
      description: >-
        status.history shows from which node, and why:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#a-group-has-failed-over

  # A group that is stopped on request is Ready even without quorum, and does not alert.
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
        Too few of the group's nodes are online. status.owners shows which ones are missing:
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
        The message of the Ready condition shows what the group is waiting for:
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
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} will lose quorum if one more of its nodes is lost
      description: >-
        One of the group's nodes is already missing. status.owners shows which one:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#one-more-lost-node-would-stop-a-group

  # The excluded reasons are intentional or have their own alert.
  - alert: QuorateGroupCannotFailOver
    expr: >-
      max by (namespace, group, reason) (quorate_group_problem{condition="ReadyToFailOver",
      reason!~"Paused|NotQuorate|NoMargin"})
    for: 15m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} is not ready to fail over ({{ $labels.reason }})
      description: >-
        The group is running, but would not survive the loss of its node. The ReadyToFailOver condition shows why:
        kubectl describe rg -n {{ $labels.namespace }} {{ $labels.group }}
      runbook_url: docs/runbook.md#a-group-could-not-fail-over

  - alert: QuorateFencingMethodNotReady
    expr: max by (method) (quorate_fencing_method_ready) == 0
    for: 15m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: FencingMethod {{ $labels.method }} cannot be used
      description: "Quorate cannot fence nodes with this method. To see the cause and the remedy: kubectl get fencingmethods -o wide"
      runbook_url: docs/runbook.md#fencing-fails

  # increase() misses a series that is created by the first failure, so the second term finds new series. The 12-hour range
  # keeps a failure from the night visible during the day.
  - alert: QuorateFenceFailed
    expr: >-
      sum by (method) (increase(quorate_fence_attempts_total{result!="Succeeded"}[12h])) > 0
      or sum by (method) (max_over_time(quorate_fence_attempts_total{result!="Succeeded"}[12h])
      unless max_over_time(quorate_fence_attempts_total{result!="Succeeded"}[12h] offset 12h)) > 0
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: FencingMethod {{ $labels.method }} has failed to fence a node within the last 12 hours
      description: "To see the node and the cause: kubectl get nodefences -o yaml"
      runbook_url: docs/runbook.md#fencing-fails

  - alert: QuorateFailoverLate
    expr: >-
      sum by (namespace, group) (increase(quorate_failovers_late_total[12h])) > 0
      or sum by (namespace, group) (max_over_time(quorate_failovers_late_total[12h])
      unless max_over_time(quorate_failovers_late_total[12h] offset 12h)) > 0
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: Group {{ $labels.namespace }}/{{ $labels.group }} took longer to fail over than its recovery objective
      description: >-
        status.history shows the duration of each phase:
        kubectl get rg -n {{ $labels.namespace }} {{ $labels.group }} -o yaml
      runbook_url: docs/runbook.md#a-failover-took-too-long

  - alert: QuorateNoLeader
    expr: absent(quorate_leader == 1)
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: No Quorate operator is the leader
      description: "Running pods keep running, but no group is started or moved. Check the operator: kubectl get pods -n quorate-system -l app.kubernetes.io/component=operator"
      runbook_url: docs/runbook.md#no-operator-is-leader-or-an-operator-cannot-reach-the-api-server

  # The age resets when the operator restarts, which happens every few minutes while it cannot reach the API server.
  - alert: QuorateOperatorBlind
    expr: quorate_api_contact_age_seconds > 60
    for: 2m
    keep_firing_for: 5m
    labels: {severity: warning}
    annotations:
      summary: Operator {{ or $labels.pod $labels.instance }} has had no response from the API server for {{ $value | humanizeDuration }}
      description: "This replica cannot be the leader. Check its log: kubectl logs -n {{ $labels.namespace }} {{ $labels.pod }}"
      runbook_url: docs/runbook.md#no-operator-is-leader-or-an-operator-cannot-reach-the-api-server
