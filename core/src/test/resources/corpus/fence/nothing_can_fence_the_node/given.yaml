story: "No FencingMethod selects the node."
fence:
  methods: []
