# The platform without anything that belongs to one installation. An overlay gives the URL, the image, the
# sizes and where broker and databases are (docs/operate/install/kubernetes.md).
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

namespace: onehall

resources:
  - namespace.yaml
  - network.yaml
  - migrate.yaml
  - operator.yaml
  - processes.yaml
  - relay-identity.yaml
  - relay-cases.yaml
  - relay-rating.yaml
  - webhooks-cases.yaml
  - logout-identity.yaml
  - registries-cases.yaml
  - seals-cases.yaml
  - sender-notify.yaml
  - identity.yaml
  - cases.yaml
  - notify.yaml
  - rating.yaml
  - gateway.yaml

# A generated ConfigMap has a new name when its content changes, so a changed setting rolls the processes
configMapGenerator:
  - name: onehall
    envs: [onehall.env]

labels:
  - pairs:
      app.kubernetes.io/part-of: onehall
    includeTemplates: true

images:
  - name: onehall
    newTag: 2.0.0

# What every process has in common stands once, in process.yaml; what every relay has, in relay.yaml
patches:
  - path: process.yaml
    target:
      kind: Deployment
  - path: relay.yaml
    target:
      kind: Deployment
      labelSelector: app.kubernetes.io/component=relay
  - path: without-seals.yaml
    target:
      kind: Deployment
      labelSelector: app.kubernetes.io/component=sealer
  - path: importing.yaml
    target:
      kind: Deployment
      labelSelector: app.kubernetes.io/name=cases
  - path: decoding.yaml
    target:
      kind: Deployment
      labelSelector: app.kubernetes.io/component=gateway
