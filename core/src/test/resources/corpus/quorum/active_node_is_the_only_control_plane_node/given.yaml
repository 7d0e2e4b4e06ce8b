story: "The witness keeps the quorum, but the API server would fail with the active node."
group: {nodes: [n202, n208], witness: ControlPlane}
nodes: {n202: "online, fenceable"}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, held, epoch 1, ready"}
controlPlane: [n202]
