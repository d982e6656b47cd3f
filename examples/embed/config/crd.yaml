apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databases.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Database, plural: databases, singular: database, shortNames: [db]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
      # For "kubectl scale" and autoscalers. Without it, a PodDisruptionBudget with maxUnavailable
      # cannot tell how many pods there should be, and blocks every drain.
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
        labelSelectorPath: .status.selector
    additionalPrinterColumns:
    - {name: Replicas, type: integer, jsonPath: .spec.replicas}
    - {name: Ready, type: integer, jsonPath: .status.readyReplicas}
    - {name: Image, type: string, jsonPath: .spec.image}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [replicas, image, storage]
            properties:
              replicas: {type: integer, format: int32, minimum: 0}
              image: {type: string}
              storage: # One value that Go cannot decode, such as 10GB, would block all Databases.
                x-kubernetes-int-or-string: true
                pattern: '^[0-9]+(\.[0-9]+)?([KMGTPE]i|[kMGTPE])?$'
          status: # the fields of the status of a StatefulSet, and the selector
            type: object
            x-kubernetes-preserve-unknown-fields: true
