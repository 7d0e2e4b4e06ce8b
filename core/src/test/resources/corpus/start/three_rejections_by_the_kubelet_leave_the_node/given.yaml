story: "The kubelet has refused three pods in a row, so the group leaves the node and records its words."
group: {nodes: [n1, n2, n3]}
next: {failures: {db-0/c: "REJECTED UnexpectedAdmissionError: no healthy devices"}}
record:
  epoch: 3
  claim: held n1
  instances: ["db-0/a on n1, unready, stopped by StopProof", "db-0/b on n1, unready, stopped by StopProof", "db-0/c on n1, unready, just stopped"]
pods:
  db-0/d: gated
