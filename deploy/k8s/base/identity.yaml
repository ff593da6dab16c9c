apiVersion: apps/v1
kind: Deployment
metadata:
  name: identity
  labels:
    app.kubernetes.io/name: identity
    app.kubernetes.io/component: service
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: identity
  template:
    metadata:
      labels:
        app.kubernetes.io/name: identity
        app.kubernetes.io/component: service
    spec:
      containers:
        - name: process
          args: [services.identity]
          ports:
            - name: http
              containerPort: 8001
          env:
            - name: ONEHALL_RPC_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-rpc
                  key: secret
            - name: AMQP_URI
              valueFrom:
                secretKeyRef:
                  name: onehall-broker-identity
                  key: uri
            - name: ONEHALL_BROKER_MANAGEMENT_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-broker-identity
                  key: management
            - name: ONEHALL_IDENTITY_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-database-identity
                  key: url
            - name: ONEHALL_COOKIE_KEY
              valueFrom:
                secretKeyRef:
                  name: onehall-cookie
                  key: key
            - name: ONEHALL_OTHER_COOKIE_KEY
              valueFrom:
                secretKeyRef:
                  name: onehall-cookie
                  key: other
                  optional: true
            - name: ONEHALL_REGISTRY_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-registry
                  key: url
                  optional: true
            - name: ONEHALL_REGISTRY_CLIENT_ID
              valueFrom:
                secretKeyRef:
                  name: onehall-registry
                  key: client-id
                  optional: true
            - name: ONEHALL_REGISTRY_CLIENT_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-registry
                  key: client-secret
                  optional: true
            - name: ONEHALL_COMPANY_REGISTRY_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-company-registry
                  key: url
                  optional: true
            - name: ONEHALL_COMPANY_REGISTRY_CLIENT_ID
              valueFrom:
                secretKeyRef:
                  name: onehall-company-registry
                  key: client-id
                  optional: true
            - name: ONEHALL_COMPANY_REGISTRY_CLIENT_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-company-registry
                  key: client-secret
                  optional: true
---
apiVersion: v1
kind: Service
metadata:
  name: identity
spec:
  selector:
    app.kubernetes.io/name: identity
  ports:
    - name: http
      port: 8001
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: identity
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: identity
