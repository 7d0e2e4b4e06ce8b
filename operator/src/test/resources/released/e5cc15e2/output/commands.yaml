# The arguments that, with -o json, printed each file for the objects in cluster.yaml.
status.json: status -A
explain.json: explain broker -n shop
history.json: history ledger -n shop
simulate-each-node.json: simulate --each-node
simulate-drain.json: simulate --drain n1
move.json: move db -n shop --to n2 --dry-run
version.json: version
