# Lets requests into the cluster through Envoy Gateway (docs/operate/install/kubernetes.md#6-the-gateway).
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: hall, namespace: onehall }
spec:
  gatewayClassName: eg  # as your GatewayClass is called
  infrastructure: { parametersRef: { group: gateway.envoyproxy.io, kind: EnvoyProxy, name: hall } }
  listeners:
    - name: https
      protocol: HTTPS
      port: 443
      hostname: hall.example
      tls: { certificateRefs: [{ name: hall-tls }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: hall, namespace: onehall }
spec:
  parentRefs: [{ name: hall }]
  hostnames: [hall.example]
  rules:
    - backendRefs: [{ name: gateway, port: 8000 }]
      timeouts: { request: 15m }  # without it Envoy times out after 15 seconds
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: ClientTrafficPolicy
metadata: { name: hall, namespace: onehall }
spec:
  targetRefs: [{ group: gateway.networking.k8s.io, kind: Gateway, name: hall }]
  timeout: { http: { requestReceivedTimeout: 15m } }
  connection: { connectionLimit: { value: 10000 } }  # for all clients together; limit each IP address at your load balancer
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: EnvoyProxy
metadata: { name: hall, namespace: onehall }
spec:
  telemetry: { accessLog: { disable: true } }  # the log would contain full URLs, including sign-in codes
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata: { name: hall, namespace: onehall }
spec:
  targetRefs: [{ group: gateway.networking.k8s.io, kind: Gateway, name: hall }]
  timeout: { http: { connectionIdleTimeout: 60s } }
