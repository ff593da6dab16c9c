# Patched into every relay: ready must not mean leading, or a roll-out would wait for a lock that only the old pod
# releases. Nobody sends a relay traffic, so alive is enough.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: every-relay
spec:
  template:
    spec:
      containers:
        - name: process
          readinessProbe:
            httpGet:
              path: /healthz
