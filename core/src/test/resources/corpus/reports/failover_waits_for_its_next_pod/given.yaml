story: "The watch that would deliver the next pod may have died with the node, so the group polls."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 60s"}
record: {epoch: 2, since: 2s, claim: released n1 because NodeSilent}
