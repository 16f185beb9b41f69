apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.lab.example.com
spec:
  group: lab.example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: Replicas, type: integer, jsonPath: .spec.replicas}
        - {name: Running, type: integer, jsonPath: .status.running}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            metadata:
              type: object
              properties:
                name: {type: string, maxLength: 63} # the name is also a label value
            spec:
              type: object
              properties:
                replicas: {type: integer, format: int32, minimum: 0}
                description: {type: string}
            status:
              type: object
              properties:
                running: {type: integer, format: int32}
                observedGeneration: {type: integer, format: int64}
                message: {type: string}
