# A health check for Flux. Add these fields to the Kustomization that applies a steered StatefulSet.
# It is then ready when all pods are updated and available, and a bad release fails at the timeout.
# Flux waits for a steered DaemonSet by itself.
#
# If a chart has the StatefulSet, add the fields to its HelmRelease instead, with
# "waitStrategy: {name: poller}" in place of "wait: true". That needs helm-controller 1.5.
#
# The check replaces the built-in one for all StatefulSets of the Kustomization or the HelmRelease,
# so it also covers those that are not steered.
#
# The check delays a rollback. Flux applies no new commit while it waits, so the revert of a stopped
# release, or the end of a pause, can take as long as the timeout. To prevent that, start
# kustomize-controller (1.7 or later) or helm-controller with
# --feature-gates=CancelHealthCheckOnNewRevision=true. For helm-controller, Flux recommends the gate
# DefaultToRetryOnFailure with it, which needs version 1.5.2.
#
# A test runs the expressions with cel-go. No test runs Flux: this comment follows its source.
spec:
  wait: true
  timeout: 15m # longer than a good release takes
  healthCheckExprs:
  - apiVersion: apps/v1
    kind: StatefulSet
    inProgress: status.?observedGeneration.orValue(0) < metadata.generation
    current: |
      metadata.?annotations[?'kubeplan.io/steer'].hasValue()
      ? status.replicas == spec.replicas &&
        status.?availableReplicas.orValue(0) == spec.replicas &&
        status.?updatedReplicas.orValue(0) == spec.replicas
      : spec.updateStrategy.type == 'OnDelete' ||
        status.replicas == spec.replicas &&
        status.?readyReplicas.orValue(0) == spec.replicas &&
        status.?updatedReplicas.orValue(0) >=
          spec.replicas - spec.updateStrategy.?rollingUpdate.?partition.orValue(0)
