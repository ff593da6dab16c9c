apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/component: gateway
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gateway
        app.kubernetes.io/component: gateway
    spec:
      containers:
        - name: process
          args: [gateway]
          ports:
            - name: http
              containerPort: 8000
            # in production the metrics are not at the public port
            - name: metrics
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
                  name: onehall-broker-gateway
                  key: uri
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
            - name: ONEHALL_WECHAT_TOKEN
              valueFrom:
                secretKeyRef:
                  name: onehall-wechat
                  key: token
                  optional: true
            - name: ONEHALL_WECHAT_AES_KEY
              valueFrom:
                secretKeyRef:
                  name: onehall-wechat
                  key: aes-key
                  optional: true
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
            - name: ONEHALL_CLAMD
              valueFrom:
                secretKeyRef:
                  name: onehall-files
                  key: clamd
            - name: ONEHALL_WEB_CLIENT_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-web-client
                  key: secret
            - name: ONEHALL_HALL_CLIENT_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-hall-client
                  key: secret
                  optional: true
            - name: ONEHALL_APP_PAGES_CLIENT_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-app-pages-client
                  key: secret
                  optional: true
            - name: ONEHALL_SMS_CALLBACK_SECRET
              valueFrom:
                secretKeyRef:
                  name: onehall-sms
                  key: callback
                  optional: true
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
spec:
  selector:
    app.kubernetes.io/name: gateway
  ports:
    - name: http
      port: 8000
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gateway
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway
