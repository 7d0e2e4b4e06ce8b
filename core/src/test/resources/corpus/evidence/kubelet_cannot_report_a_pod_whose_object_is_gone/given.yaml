story: "Only the agent has failed, but the Pod object is gone, so the kubelet cannot report the stop."
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: released n202 because NodeSilent, instances: ["db-0 on n202, stopping in boot 1"], votes: [db-0]}
agents: [apart n202, free, voteless 60s]
