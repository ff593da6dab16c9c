# Patched into `cases`: it imports an uploaded list of services in a second process, which has its own catalogue.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: what-imports-lists
spec:
  template:
    spec:
      containers:
        - name: process
          resources:
            limits:
              memory: 1536Mi
