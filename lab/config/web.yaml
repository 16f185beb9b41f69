apiVersion: lab.example.com/v1
kind: Widget
metadata:
  name: web
spec:
  replicas: 2
