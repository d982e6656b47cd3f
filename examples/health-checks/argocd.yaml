# Health checks for Argo CD. A steered StatefulSet or DaemonSet is Progressing until all its pods are
# updated and available. Merge these keys into the ConfigMap argocd-cm:
#
#   kubectl -n argocd patch configmap argocd-cm --patch-file argocd.yaml
#
# A check replaces the built-in one for all objects of its kind, so it also covers the workloads
# that are not steered. A status does not show that an update has stopped. So a bad release stays
# Progressing, and does not become Degraded.
#
# The check can block a rollback. If the application has a PostSync hook, or a later sync wave than
# the workload, its sync waits until the workload is Healthy. A stopped or paused update never is.
# Auto-sync starts no second sync, so it skips the revert, and the commit that ends the pause. Run
# "argocd app terminate-op APP" then. To end each sync after 15 minutes, set
# controller.sync.timeout.seconds: "900" in the ConfigMap argocd-cmd-params-cm, and restart the
# application controller. That applies to all applications, and needs Argo CD 3.2: earlier versions
# try a sync again when it has timed out.
#
# A test runs the scripts with gopher-lua. No test runs Argo CD: this comment follows its source.
data:
  resource.customizations.health.apps_StatefulSet: |
    local status, strategy, desired = obj.status or {}, obj.spec.updateStrategy, obj.spec.replicas
    if (status.observedGeneration or 0) < obj.metadata.generation then
      return {status = "Progressing", message = "the status does not reflect the spec yet"}
    end

    local toUpdate, working = 0, status.readyReplicas or 0
    if (obj.metadata.annotations or {})["kubeplan.io/steer"] then
      toUpdate, working = desired, status.availableReplicas or 0
    elseif strategy.type ~= "OnDelete" then
      toUpdate = desired - ((strategy.rollingUpdate or {}).partition or 0)
    end

    local updated = status.updatedReplicas or 0
    local message = updated .. " of " .. desired .. " pods are updated, and " .. working .. " work"
    if updated < toUpdate or working < desired then
      return {status = "Progressing", message = message}
    end
    return {status = "Healthy", message = message}

  resource.customizations.health.apps_DaemonSet: |
    local status = obj.status or {}
    if (status.observedGeneration or 0) < obj.metadata.generation then
      return {status = "Progressing", message = "the status does not reflect the spec yet"}
    end

    local isSteered = (obj.metadata.annotations or {})["kubeplan.io/steer"]
    local rollsOut = isSteered or obj.spec.updateStrategy.type ~= "OnDelete"
    local desired = status.desiredNumberScheduled
    local updated, working = status.updatedNumberScheduled or 0, status.numberAvailable or 0
    local message = updated .. " of " .. desired .. " pods are updated, and " .. working .. " work"
    if rollsOut and (updated < desired or working < desired) then
      return {status = "Progressing", message = message}
    end
    return {status = "Healthy", message = message}
