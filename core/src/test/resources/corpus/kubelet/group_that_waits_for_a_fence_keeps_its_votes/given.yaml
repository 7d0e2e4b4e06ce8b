story: "The group has opted out of revocation, so its instance keeps running."
group: {nodes: [n202, n208, n214], onKubeletFailure: WaitForFence}
nodes: {n202: silent 25s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, revocable]
