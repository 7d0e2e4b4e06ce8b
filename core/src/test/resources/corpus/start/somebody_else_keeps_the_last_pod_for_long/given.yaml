story: "Somebody else's finalizer has kept the last pod's object for minutes: a person is needed."
proves: [I6]
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202}
pods: {db-0: "on n202, deleted 6m ago, forced, failed by kubelet, awaited by example.com/backup"}
