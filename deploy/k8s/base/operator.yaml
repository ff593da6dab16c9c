# The operators' command line, with all that it reads. It never runs by itself: an operator makes a Job of it, which ends
# after an hour, and calls `onehall` in there (docs/operate/README.md, "Run onehall"). upgrade.sh makes its Jobs of it, too.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: operator
  labels:
    app.kubernetes.io/name: operator
    app.kubernetes.io/component: operation
spec:
  suspend: true
  schedule: "0 0 1 1 *"
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 3600
      ttlSecondsAfterFinished: 60
      template:
        metadata:
          labels:
            app.kubernetes.io/name: operator
            app.kubernetes.io/component: operation
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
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
              command: [sleep, "3600"]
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
                - name: ONEHALL_CASES_KEY
                  valueFrom:
                    secretKeyRef:
                      name: onehall-cases
                      key: key
                - name: ONEHALL_OTHER_CASES_KEY
                  valueFrom:
                    secretKeyRef:
                      name: onehall-cases
                      key: other
                      optional: true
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
                - name: ONEHALL_WEBHOOK_KEY
                  valueFrom:
                    secretKeyRef:
                      name: onehall-webhook
                      key: key
                - name: ONEHALL_OTHER_WEBHOOK_KEY
                  valueFrom:
                    secretKeyRef:
                      name: onehall-webhook
                      key: other
                      optional: true
                - name: ONEHALL_FILES_URL
                  valueFrom:
                    secretKeyRef:
                      name: onehall-files
                      key: url
                      optional: true
                - name: ONEHALL_FILES_SECRET
                  valueFrom:
                    secretKeyRef:
                      name: onehall-files
                      key: options
                      optional: true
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
                - name: ONEHALL_NOTIFY_CLIENT_SECRET
                  valueFrom:
                    secretKeyRef:
                      name: onehall-notify-client
                      key: secret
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
                - name: ONEHALL_EVIDENCE_SECRETS
                  valueFrom:
                    secretKeyRef:
                      name: onehall-evidence
                      key: secrets
                      optional: true
                # `upgrade` checks that the gateway will start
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
                - name: AMQP_URI
                  valueFrom:
                    secretKeyRef:
                      name: onehall-broker-operator
                      key: uri
                      optional: true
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
