story: "The group was stopped in order. Its agent has lost the voting config, and still reports the pod until its volume is unmounted."
group: {nodes: [n202, n208, n214], run: Stopped}
record: {epoch: 1, claim: released n202 because Stopped, instances: ["db-0 on n202, stopped by StopProof"], votes: [db-0]}
agents: [loose db-0]
