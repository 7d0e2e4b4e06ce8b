story: "The group is paused: what is found is still held and recorded, and not claimed."
group: {nodes: [n202, n208, n214], run: Paused}
pods:
  db-0: on n208, held, ready
