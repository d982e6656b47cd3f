apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: apps.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: App, plural: apps, singular: app}
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - {name: Ready, type: integer, jsonPath: .status.deployment.readyReplicas}
    - {name: Migrated, type: string, jsonPath: .status.inputs.migratedImage}
    - {name: Waiting, type: string, jsonPath: .status.inputs.waiting}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [replicas, image, migration]
            properties:
              replicas: {type: integer, format: int32, minimum: 0}
              image: {type: string, minLength: 1}
              migration: {type: array, minItems: 1, items: {type: string}}
          status: # the inputs, and the status of a Deployment
            type: object
            x-kubernetes-preserve-unknown-fields: true
