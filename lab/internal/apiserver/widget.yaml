# How server-side apply merges a Widget's lists. Other fields merge by name.
Widget:
  type: object
  x-kubernetes-group-version-kind: [{group: lab.example.com, version: v1, kind: Widget}]
  properties:
    metadata:
      type: object
      properties:
        finalizers: {type: array, items: {type: string}, x-kubernetes-list-type: set}
        ownerReferences: {type: array, items: {type: object}, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [uid]}
