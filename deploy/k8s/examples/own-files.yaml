# Copy these entries into your overlay's kustomization.yaml. They mount everything under `files` at /etc/onehall in every pod
# (docs/operate/install/kubernetes.md#5-files-that-a-setting-names).
configMapGenerator:
  - { name: own-files, namespace: onehall, files: [places.yaml] }
  - { name: onehall, behavior: merge, literals: [ONEHALL_PLACES_FILE=/etc/onehall/places.yaml] }
patches:
  - target: { kind: Deployment|Job }
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: own-files }
      spec:
        template:
          spec:
            containers: [{ name: process, volumeMounts: [{ name: own-files, mountPath: /etc/onehall }] }]
            volumes: [{ name: own-files, configMap: { name: own-files } }]
  - target: { kind: CronJob, name: operator }
    patch: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: { name: own-files }
      spec:
        jobTemplate:
          spec:
            template:
              spec:
                containers: [{ name: process, volumeMounts: [{ name: own-files, mountPath: /etc/onehall }] }]
                volumes: [{ name: own-files, configMap: { name: own-files } }]
