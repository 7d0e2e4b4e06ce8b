story: "The volume was to be made on a node that is lost: no other owner is tried in vain, and the group says how to free the claim."
proves: [B9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
  n208: "barrier claim data-db-0 was promised to n202"
  n214: "barrier claim data-db-0 was promised to n202"
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202, unready"]}
pods: {db-0: "unbound, held, epoch 1"}
