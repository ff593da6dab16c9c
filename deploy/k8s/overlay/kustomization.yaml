# A beginning for an overlay of your own: copy this folder, and put in your image, URLs and IP ranges (docs/operate/install/kubernetes.md).
# The base lets processes reach the ports below at any IP address, because it cannot know yours.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - ../base

images:
  - name: onehall
    newName: registry.example/onehall
    newTag: 2.0.0

configMapGenerator:
  - name: onehall
    behavior: merge
    literals:
      - ONEHALL_BASE_URL=https://hall.example
      - ONEHALL_SMTP_HOST=smtp.example

# Select a server inside the cluster by its labels, and one outside by ipBlock. Under Cilium an ipBlock matches no pod.
patches:
  # the nodes of RabbitMQ, as in ../examples/rabbitmq.yaml
  - target: { kind: NetworkPolicy, name: broker|broker-management }
    patch: |
      - op: add
        path: /spec/egress/0/to
        value:
          - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: onehall-broker } }
            podSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
  # PostgreSQL, as in ../examples/postgresql.yaml
  - target: { kind: NetworkPolicy, name: database }
    patch: |
      - op: add
        path: /spec/egress/0/to
        value:
          - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: onehall-database } }
            podSelector: { matchLabels: { cnpg.io/cluster: postgres } }
  # the mail server, and the proxy by which the providers of text messages are reached
  - target: { kind: NetworkPolicy, name: mail }
    patch: '- { op: add, path: /spec/egress/0/to, value: [{ ipBlock: { cidr: 10.20.3.0/24 } }] }'
  # the bucket for files, and the virus scanner
  - target: { kind: NetworkPolicy, name: gateway-to-files }
    patch: '- { op: add, path: /spec/egress/0/to, value: [{ ipBlock: { cidr: 10.20.4.0/24 } }] }'
  # the bucket again, and the seal service
  - target: { kind: NetworkPolicy, name: seals }
    patch: '- { op: add, path: /spec/egress/1/to, value: [{ ipBlock: { cidr: 10.20.4.0/24 } }] }'
  # registers, and external logins
  - target: { kind: NetworkPolicy, name: registry }
    patch: '- { op: add, path: /spec/egress/0/to, value: [{ ipBlock: { cidr: 10.20.5.0/24 } }] }'
