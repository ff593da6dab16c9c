apiVersion: apps/v1
kind: Deployment
metadata:
  name: rating
  labels:
    app.kubernetes.io/name: rating
    app.kubernetes.io/component: service
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: rating
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rating
        app.kubernetes.io/component: service
    spec:
      containers:
        - name: process
          args: [services.rating]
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
                  name: onehall-broker-rating
                  key: uri
            - name: ONEHALL_RATING_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-database-rating
                  key: url
            - name: ONEHALL_RATING_KEY
              valueFrom:
                secretKeyRef:
                  name: onehall-rating
                  key: key
            - name: ONEHALL_OTHER_RATING_KEY
              valueFrom:
                secretKeyRef:
                  name: onehall-rating
                  key: other
                  optional: true
---
apiVersion: v1
kind: Service
metadata:
  name: rating
spec:
  selector:
    app.kubernetes.io/name: rating
  ports:
    - name: http
      port: 8001
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rating
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: rating
