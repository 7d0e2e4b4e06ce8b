story: "After a failover, the voters still report the seal of the previous epoch. The new claim stays."
group: {nodes: [n1, n2, n3]}
record: {epoch: 2, claim: held n2}
agents: [sealed 1]
