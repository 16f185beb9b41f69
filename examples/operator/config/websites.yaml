apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: websites.informerscope.example.com
spec:
  group: informerscope.example.com
  names: {kind: Website, plural: websites}
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                minReplicas: {type: integer, minimum: 0, maximum: 20}
                secretName: {type: string}
                reportSync: {type: boolean}
            status:
              type: object
              properties:
                phase: {type: string}
                lastSyncTime: {type: string, format: date-time}
                lastFailureTime: {type: string, format: date-time}
