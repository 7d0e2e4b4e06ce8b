steps:
  - write group record: "Votes: Self-fencing is active: the agent stops the group's pods if their node loses its votes. The node's watchdog is armed."
    epoch: 1
    owners: "n202, n208, n214"
    claim: held n202 in boot-1 because FirstEligibleOwner
    instances:
      - "db-0 on n202, epoch 1, admitted"
    votes: "halt [db-0]"
    watched:
      - "db-0: boot-1"
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "n202, epoch 1"
resources:
  - "main: db-0 Starting"
conditions:
  Ready: FALSE Waiting — db-0 waits until the agent on n202 has armed the node's watchdog.
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: FALSE Waiting — db-0 waits until the agent on n202 has armed the node's watchdog.
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: UNKNOWN Starting — The agent on n202 has not reported yet whether it can self-fence the group's pods.
votes:
  n202: "counted, ACTIVE Claimed"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start of main: Waiting — db-0 waits until the agent on n202 has armed the node's watchdog."
look again: 15s
