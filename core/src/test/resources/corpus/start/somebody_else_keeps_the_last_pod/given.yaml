story: "The last pod has stopped, and somebody else's finalizer keeps its object: the next one of that name does not come."
proves: [I6]
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202}
pods: {db-0: "on n202, deleted, forced, failed by kubelet, awaited by example.com/backup"}
