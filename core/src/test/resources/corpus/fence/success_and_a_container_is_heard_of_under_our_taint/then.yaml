attempts:
  - ipmi 1 Succeeded
verdict: Contradicted
says: "FencingMethod ipmi reported that this boot has ended, but the node still sends heartbeats from the same boot. Change the method to succeed only if the node is powered off, and test it. A node that is a container keeps its boot ID when it restarts. The node stays out of service. Make sure that the machine was powered off, then run `kubectl taint node n208 node.kubernetes.io/out-of-service-`."
