# Asks the seal service to seal results. An overlay with such a service sets two replicas (docs/integrate/api/results.md).
apiVersion: apps/v1
kind: Deployment
metadata:
  name: seals-cases
  labels:
    app.kubernetes.io/name: seals-cases
    app.kubernetes.io/component: sealer
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: seals-cases
  template:
    metadata:
      labels:
        app.kubernetes.io/name: seals-cases
        app.kubernetes.io/component: sealer
    spec:
      containers:
        - name: process
          args: [gateway.official_seals]
          ports:
            - name: http
              containerPort: 8001
          env:
            - name: ONEHALL_RPC_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-rpc
                  key: secret
            - name: ONEHALL_FILES_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-files
                  key: url
            - name: ONEHALL_FILES_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-files
                  key: options
            - name: ONEHALL_FILES_KEY
              valueFrom:
                secretKeyRef:
                  name: onehall-files
                  key: key
            - name: ONEHALL_OTHER_FILES_KEY
              valueFrom:
                secretKeyRef:
                  name: onehall-files
                  key: other
                  optional: true
            - name: ONEHALL_SEAL_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-seals
                  key: secret
                  optional: true
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: seals-cases
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: seals-cases
