# Creates the tables of new databases. It has no keys, so it refuses those of an older release, which
# deploy/k8s/upgrade.sh converts (docs/operate/install/upgrade.md).
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  labels:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/component: migration
spec:
  backoffLimit: 4
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        app.kubernetes.io/name: migrate
        app.kubernetes.io/component: migration
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: process
          image: onehall
          args: [chassis.migrate, --wait]
          envFrom:
            - configMapRef:
                name: onehall
          env:
            - name: ONEHALL_IDENTITY_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-database-identity
                  key: url
            - name: ONEHALL_CASES_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-database-cases
                  key: url
            - name: ONEHALL_NOTIFY_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-database-notify
                  key: url
            - name: ONEHALL_RATING_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: onehall-database-rating
                  key: url
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
            limits:
              memory: 512Mi
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
