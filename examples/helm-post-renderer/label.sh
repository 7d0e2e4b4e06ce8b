#!/bin/sh
# Reads manifests from stdin, and adds the label quorate.io/group to the pod template of one workload. Needs kubectl.
set -eu
if [ $# -ne 2 ] || [ "${1#*/}" = "$1" ]; then
  echo "usage: label.sh KIND/NAME GROUP, for example: label.sh StatefulSet/orders-db orders-db" >&2
  exit 2
fi
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cat >"$dir/all.yaml"
cat >"$dir/kustomization.yaml" <<END
resources: [all.yaml]
patches:
- target: {kind: "${1%%/*}", name: "${1#*/}"}
  patch: '[{"op": "add", "path": "/spec/template/metadata/labels/quorate.io~1group", "value": "$2"}]'
END
kubectl kustomize "$dir" >"$dir/out.yaml"
# Kustomize ignores a target that matches nothing. The workload would then run without its group.
if ! grep -q 'quorate.io/group:' "$dir/out.yaml"; then
  echo "label.sh: the chart has no $1; check the kind and the name with helm template" >&2
  exit 1
fi
cat "$dir/out.yaml"
