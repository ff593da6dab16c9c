# A PostgreSQL cluster that confirms a commit only when two machines have it (docs/operate/install/failover.md).
# It needs CloudNativePG 1.28 or later with the Barman Cloud plugin. It fits their schemas, but no operator has run it.
#
# First create the namespace, and in it these Secrets:
#   role-identity, role-cases, role-notify, role-rating   of type kubernetes.io/basic-auth; the username is the role
#   archive                                               with the keys id and secret
#   postgres-tls                                          of type kubernetes.io/tls, for postgres-rw.onehall-database.svc,
#                                                         with your own CA as ca.crt and the label cnpg.io/reload
# A service's URL is then postgresql://cases:PASSWORD@postgres-rw.onehall-database.svc:5432/cases?sslmode=verify-full
# with &sslrootcert= and the path at which you mount that CA (docs/operate/install/kubernetes.md, step 5).
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: postgres, namespace: onehall-database }
spec:
  # with two, nothing could be saved while one is down
  instances: 3
  # the operator's own CA expires after 90 days, and nothing would renew its copy in OneHall's namespace
  certificates: { serverTLSSecret: postgres-tls, serverCASecret: postgres-tls }
  # by default a primary that stops refuses new connections for 180 s, while it waits for ours, which never end
  smartShutdownTimeout: 5
  affinity:
    podAntiAffinityType: required
    topologyKey: kubernetes.io/hostname
  postgresql:
    synchronous:
      method: any
      number: 1
      # without a standby, stop writing instead of going on alone
      dataDurability: required
      # promote a standby only if it surely has every confirmed commit
      failoverQuorum: true
    parameters:
      max_connections: "200"
      # a quarter and three quarters of the memory below. The operator does not derive them
      shared_buffers: 1GB
      effective_cache_size: 3GB
      # otherwise a failed statement is logged with what a citizen has filled in
      log_min_error_statement: panic
      # the operator's CSV log has the failing row of each error, whatever log_error_verbosity says
      log_min_messages: log
    # each role reaches only its own database
    pg_hba:
      - hostssl sameuser all all scram-sha-256
      - host all identity,cases,notify,rating all reject
  bootstrap:
    initdb:
      database: identity
      owner: identity
      secret: { name: role-identity }
      dataChecksums: true
      # the default, C, knows upper and lower case only in ASCII
      localeCollate: C.UTF-8
      localeCType: C.UTF-8
  managed:
    roles:
      - { name: identity, login: true, passwordSecret: { name: role-identity } }
      - { name: cases, login: true, passwordSecret: { name: role-cases } }
      - { name: notify, login: true, passwordSecret: { name: role-notify } }
      - { name: rating, login: true, passwordSecret: { name: role-rating } }
  storage: { size: 50Gi }
  resources:
    requests: { cpu: "1", memory: 4Gi }
    limits: { memory: 4Gi }
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters: { barmanObjectName: archive }
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: { name: cases, namespace: onehall-database }
spec: { cluster: { name: postgres }, name: cases, owner: cases }
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: { name: notify, namespace: onehall-database }
spec: { cluster: { name: postgres }, name: notify, owner: notify }
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: { name: rating, namespace: onehall-database }
spec: { cluster: { name: postgres }, name: rating, owner: rating }
---
# This bucket must be outside the cluster's machines, and its store must accept path-style URLs. Alibaba Cloud OSS does
# not, and the plugin has no setting for virtual-hosted URLs: use another store, or a managed PostgreSQL with its own archive
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: { name: archive, namespace: onehall-database }
spec:
  retentionPolicy: 14d
  # many stores other than Amazon's refuse the checksums that its client sends by default
  instanceSidecarConfiguration:
    env:
      - { name: AWS_REQUEST_CHECKSUM_CALCULATION, value: when_required }
      - { name: AWS_RESPONSE_CHECKSUM_VALIDATION, value: when_required }
  configuration:
    destinationPath: s3://onehall-archive/
    endpointURL: https://store.example
    s3Credentials:
      accessKeyId: { name: archive, key: id }
      secretAccessKey: { name: archive, key: secret }
    wal: { compression: gzip }
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata: { name: daily, namespace: onehall-database }
spec:
  cluster: { name: postgres }
  # the first field is the second. This is 2:00 in Beijing. report-backup.sh tells OneHall of each backup
  schedule: "0 0 18 * * *"
  immediate: true
  method: plugin
  pluginConfiguration: { name: barman-cloud.cloudnative-pg.io }
