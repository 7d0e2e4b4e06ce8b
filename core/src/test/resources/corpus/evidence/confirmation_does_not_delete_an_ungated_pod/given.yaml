story: "The node is confirmed off, but that proves nothing for a pod that only a person may delete."
group: {nodes: [n202, n208, n214]}
nodes: {n202: "silent 60s, fence attested of boot 1 covers db-0"}
record: {epoch: 1, claim: released n202 because NodeSilent, instances: ["db-0 on n202, found"]}
pods: {db-0: "on n202, held, ready"}
