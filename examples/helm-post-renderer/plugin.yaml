# A Helm 4 plugin that adds the group label to one workload of a chart that has no value for it:
#
#   helm plugin install examples/helm-post-renderer
#   helm upgrade --install RELEASE CHART --post-renderer quorate-label --post-renderer-args StatefulSet/NAME --post-renderer-args GROUP
#
# Repeat these flags at every upgrade. Helm 3 needs no plugin: pass the path of label.sh to --post-renderer.
apiVersion: v1
type: postrenderer/v1
name: quorate-label
version: 0.1.0
runtime: subprocess
runtimeConfig:
  platformCommand:
  - command: ${HELM_PLUGIN_DIR}/label.sh
