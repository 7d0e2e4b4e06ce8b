# Argo CD health checks for ResourceGroups and FencingMethods. With them, Argo CD shows the health of these objects, and
# sync waves wait for them. Server-side apply merges them into the existing settings:
#   kubectl apply --server-side -f argocd-health.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
  namespace: argocd
data:
  resource.customizations.health.quorate.io_ResourceGroup: &health |
    local status = obj.status or {}
    local health = {status = "Progressing", message = "No operator has reconciled this object yet."}
    if status.observedGeneration ~= obj.metadata.generation then return health end
    for _, condition in ipairs(status.conditions) do
      if condition.type == "Stalled" and condition.status == "True" then
        return {status = "Degraded", message = condition.message}
      elseif condition.type == "Ready" then
        health.message = condition.message
        if condition.status == "True" then health.status = "Healthy" end
        if condition.status ~= "True" and condition.reason == "Paused" then health.status = "Suspended" end
      end
    end
    return health
  resource.customizations.health.quorate.io_FencingMethod: *health
