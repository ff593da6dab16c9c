# Two of them: both send, each notice is taken by one. To Kubernetes it is one more relay. It has no account at the broker.
# The gateway asks it about external logins.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: logout-identity
  labels:
    app.kubernetes.io/name: logout-identity
    app.kubernetes.io/component: relay
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: logout-identity
  template:
    metadata:
      labels:
        app.kubernetes.io/name: logout-identity
        app.kubernetes.io/component: relay
    spec:
      containers:
        - name: process
          args: [services.identity.notices]
          ports:
            - name: http
              containerPort: 8001
          env:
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
            - name: ONEHALL_IDENTITY_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-database-identity
                  key: url
---
apiVersion: v1
kind: Service
metadata:
  name: logout-identity
spec:
  selector:
    app.kubernetes.io/name: logout-identity
  ports:
    - name: http
      port: 8001
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: logout-identity
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: logout-identity
