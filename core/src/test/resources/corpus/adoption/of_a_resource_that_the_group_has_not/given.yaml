story: "The pod found running names a resource that the group does not have: it is not adopted."
group: {nodes: [n202, n208, n214], resources: [db]}
record:
  epoch: 0
  instances:
  - web-0 on n208, resource web, found
pods:
  web-0: on n208, held, ready, resource web
