# promtool test rules: which alerts fire in a situation; none but those that are named. Minutes; _ is no sample.
rule_files: [../../charts/quorate/monitoring/rules.yaml]
evaluation_interval: 1m
tests:

- name: all is well
  interval: 1m
  input_series:
  - {series: 'quorate_leader{pod="a"}', values: 1x60}
  - {series: 'quorate_leader{pod="b"}', values: 0x60}
  - {series: 'quorate_api_contact_age_seconds{pod="a"}', values: 1x60}
  - {series: 'quorate_fencing_method_ready{method="ipmi"}', values: 1x60}
  promql_expr_test:
  - {expr: &firing 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 1h}

- name: a group needs a person, and says what for
  interval: 1m
  input_series:
  - &leads {series: 'quorate_leader{pod="a"}', values: 1x1500}
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="Stalled",reason="FenceNeeded"}', values: 1x60}
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="Ready",reason="FenceNeeded"}', values: 1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 0m}
  - {expr: *firing, eval_time: 1m, exp_samples: &stalled [{labels: '{alertname="QuorateGroupStalled"}', value: 1}]}
  - {expr: *firing, eval_time: 1h, exp_samples: *stalled}
  alert_rule_test:
  - eval_time: 1m
    alertname: QuorateGroupStalled
    exp_alerts:
    - exp_labels: {severity: critical, namespace: shop, group: db, reason: FenceNeeded}
      exp_annotations:
        summary: Group shop/db needs manual intervention (FenceNeeded)
        description: "The message of the Stalled condition includes the commands to run: kubectl describe rg -n shop db"
        runbook_url: docs/runbook.md#stalled-is-true

- name: another operator takes over, and what was wrong still is
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_problem{pod="a",group="db",condition="Stalled",reason="FenceNeeded"}', values: 1x20 stale}
  - {series: 'quorate_group_problem{pod="b",group="db",condition="Stalled",reason="FenceNeeded"}', values: _x24 1x20 stale}
  - {series: 'quorate_group_problem{pod="a",group="queue",condition="Quorate",reason="VotesMissing"}', values: 1x20 stale}
  - {series: 'quorate_group_problem{pod="a",group="queue",condition="Ready",reason="VotesMissing"}', values: 1x20 stale}
  - {series: 'quorate_group_problem{pod="a",group="web",condition="Ready",reason="InstanceNotReady"}', values: 1x20 stale}
  - {series: 'quorate_group_problem{pod="a",group="mail",condition="ReadyToFailOver",reason="NoSuccessor"}', values: 1x20 stale}
  - {series: 'quorate_group_spare_owners{pod="a",group="log"}', values: 0x20 stale}
  - {series: 'quorate_fencing_method_ready{pod="a",method="ipmi"}', values: 0x20 stale}
  promql_expr_test:
  - expr: *firing
    eval_time: 23m
    exp_samples:
    - {labels: '{alertname="QuorateGroupStalled"}', value: 1}
    - {labels: '{alertname="QuorateGroupWithoutQuorum"}', value: 1}
    - {labels: '{alertname="QuorateGroupNotReady"}', value: 1}
    - {labels: '{alertname="QuorateGroupCannotFailOver"}', value: 1}
    - {labels: '{alertname="QuorateGroupWithoutMargin"}', value: 1}
    - {labels: '{alertname="QuorateFencingMethodNotReady"}', value: 1}
  - {expr: *firing, eval_time: 40m, exp_samples: *stalled}
  - {expr: *firing, eval_time: 55m}

- name: a group has no quorum
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="Quorate",reason="VotesMissing"}', values: 1x60}
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="Ready",reason="VotesMissing"}', values: 1x60}
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="ReadyToFailOver",reason="NotQuorate"}', values: 1x60}
  - {series: 'quorate_group_spare_owners{namespace="shop",group="db"}', values: 0x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 2m}
  - {expr: *firing, eval_time: 3m, exp_samples: &quorum [{labels: '{alertname="QuorateGroupWithoutQuorum"}', value: 1}]}
  - {expr: *firing, eval_time: 1h, exp_samples: *quorum}

- name: a group that was to be stopped has no quorum
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="Quorate",reason="VotesMissing"}', values: 1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 1h}

- name: an application does not get ready
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="Ready",reason="InstanceNotReady"}', values: 1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 14m}
  - {expr: *firing, eval_time: 15m, exp_samples: [{labels: '{alertname="QuorateGroupNotReady"}', value: 1}]}

- name: a group misses a node, and can spare no other; a second group can
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_spare_owners{namespace="shop",group="db"}', values: 0x60}
  - {series: 'quorate_group_spare_owners{namespace="shop",group="queue"}', values: 1x60}
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="ReadyToFailOver",reason="NoMargin"}', values: 1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 14m}
  - {expr: *firing, eval_time: 15m, exp_samples: [{labels: '{alertname="QuorateGroupWithoutMargin"}', value: 1}]}

- name: nothing could fence the node of one group; another group is paused
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="ReadyToFailOver",reason="NoFencing"}', values: 1x60}
  - {series: 'quorate_group_problem{namespace="shop",group="queue",condition="ReadyToFailOver",reason="Paused"}', values: 1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 14m}
  - {expr: *firing, eval_time: 15m, exp_samples: [{labels: '{alertname="QuorateGroupCannotFailOver"}', value: 1}]}

- name: one of two fencing methods cannot be used
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_fencing_method_ready{method="ipmi"}', values: 0x60}
  - {series: 'quorate_fencing_method_ready{method="pdu"}', values: 1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 14m}
  - {expr: *firing, eval_time: 15m, exp_samples: [{labels: '{alertname="QuorateFencingMethodNotReady"}', value: 1}]}

- name: a fence fails, the first that this operator has asked for
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_fence_attempts_total{method="ipmi",result="TimedOut"}', values: _x10 1x1500}
  promql_expr_test:
  - {expr: *firing, eval_time: 10m}
  - {expr: *firing, eval_time: 12m, exp_samples: &fence [{labels: '{alertname="QuorateFenceFailed"}', value: 1}]}
  - {expr: *firing, eval_time: 12h, exp_samples: *fence}
  - {expr: *firing, eval_time: 13h}

- name: a fence fails after others
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_fence_attempts_total{method="ipmi",result="Failed"}', values: 3x800 4x700}
  promql_expr_test:
  - {expr: *firing, eval_time: 795m}
  - {expr: *firing, eval_time: 805m, exp_samples: *fence}

- name: a fence fails, and its operator is replaced soon after
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_fence_attempts_total{pod="a",method="ipmi",result="Failed"}', values: _x10 1x30 stale}
  promql_expr_test:
  - {expr: *firing, eval_time: 6h, exp_samples: *fence}
  - {expr: *firing, eval_time: 13h}

- name: a fence has failed long ago, and Prometheus itself was away for a while
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_fence_attempts_total{method="ipmi",result="Failed"}', values: 1x600 _x30 1x800}
  promql_expr_test:
  - {expr: *firing, eval_time: 800m}
  - {expr: *firing, eval_time: 1340m}

- name: fences succeed
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_fence_attempts_total{method="ipmi",result="Succeeded"}', values: _x10 1+1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 1h}

- name: a failover takes longer than the group permits
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_failovers_late_total{namespace="shop",group="db"}', values: _x10 1x1500}
  promql_expr_test:
  - {expr: *firing, eval_time: 10m}
  - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="QuorateFailoverLate"}', value: 1}]}
  - {expr: *firing, eval_time: 13h}

- name: two operators wait, and none leads
  interval: 1m
  input_series:
  - {series: 'quorate_leader{pod="a"}', values: 0x60}
  - {series: 'quorate_leader{pod="b"}', values: 0x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 4m}
  - {expr: *firing, eval_time: 5m, exp_samples: &leaderless [{labels: '{alertname="QuorateNoLeader"}', value: 1}]}

- name: there is no operator
  interval: 1m
  promql_expr_test:
  - {expr: *firing, eval_time: 5m, exp_samples: *leaderless}

- name: the operator that waits does not reach the API server, and tries again
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_api_contact_age_seconds{pod="a"}', values: 1x60}
  - {series: 'quorate_api_contact_age_seconds{pod="b"}', values: 0+60x4 0+60x4 0+60x4 0x30}
  promql_expr_test:
  - {expr: *firing, eval_time: 3m}
  - {expr: *firing, eval_time: 4m, exp_samples: &blind [{labels: '{alertname="QuorateOperatorBlind"}', value: 1}]}
  - {expr: *firing, eval_time: 6m, exp_samples: *blind}
  - {expr: *firing, eval_time: 11m, exp_samples: *blind}
  - {expr: *firing, eval_time: 30m}

- name: a group cannot be reconciled, and its status does not show it
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_reconcile_failing{namespace="shop",group="db"}', values: 1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 0m}
  - {expr: *firing, eval_time: 1m, exp_samples: [{labels: '{alertname="QuorateGroupNotReconciled"}', value: 1}]}

- name: the pod of a CronJob stays at the gate
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_held_pods{namespace="shop",group="db"}', values: 1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 14m}
  - {expr: *firing, eval_time: 15m, exp_samples: [{labels: '{alertname="QuoratePodHeld"}', value: 1}]}

- name: the active node keeps losing packets
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_packet_loss{namespace="shop",group="db",node="w1",peer="w2"}', values: 1x10}
  promql_expr_test:
  - {expr: *firing, eval_time: 1m}
  - {expr: *firing, eval_time: 2m, exp_samples: [{labels: '{alertname="QuorateGroupLosesPackets"}', value: 1}]}

- name: a group finds no new owner
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_problem{namespace="shop",group="db",condition="OwnersSelected",reason="TooFewCandidates"}', values: 1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 29m}
  - {expr: *firing, eval_time: 30m, exp_samples: [{labels: '{alertname="QuorateGroupLacksOwners"}', value: 1}]}

- name: a group fails over for the first time
  interval: 1m
  input_series:
  - *leads
  - {series: 'quorate_group_failovers_total{namespace="shop",group="db"}', values: _x10 1x1400}
  promql_expr_test:
  - {expr: *firing, eval_time: 9m}
  - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="QuorateGroupFailedOver"}', value: 1}]}
  - {expr: *firing, eval_time: 13h}
