# The whole platform as in production, but on one machine (docs/operate/install/compose.md). Settings come from .env:
#   sh deploy/compose/settings.sh --write
#   docker compose up --build --wait
# To see the demo instead: docker compose -f deploy/demo/compose.yaml up

name: onehall

# Compose stops at the first of these that is missing, before anything starts. They are one string, so that it prints one
# error without a .env. `settings.sh` reads the names from here
x-required-settings: |
  POSTGRES_PASSWORD=${POSTGRES_PASSWORD:?set it in .env. To create that file, run `sh deploy/compose/settings.sh --write`. For the demo, run `docker compose -f deploy/demo/compose.yaml up`}
  ONEHALL_BASE_URL=${ONEHALL_BASE_URL:?set it in .env}
  ONEHALL_IDENTITY_DATABASE_PASSWORD=${ONEHALL_IDENTITY_DATABASE_PASSWORD:?set it in .env}
  ONEHALL_CASES_DATABASE_PASSWORD=${ONEHALL_CASES_DATABASE_PASSWORD:?set it in .env}
  ONEHALL_NOTIFY_DATABASE_PASSWORD=${ONEHALL_NOTIFY_DATABASE_PASSWORD:?set it in .env}
  ONEHALL_RATING_DATABASE_PASSWORD=${ONEHALL_RATING_DATABASE_PASSWORD:?set it in .env}
  ONEHALL_RABBITMQ_IMAGE=${ONEHALL_RABBITMQ_IMAGE:?set it in .env, as docs/operate/install/upgrade.md#rabbitmq says}
  RABBITMQ_PASSWORD=${RABBITMQ_PASSWORD:?set it in .env}
  ONEHALL_RELAY_IDENTITY_BROKER_PASSWORD=${ONEHALL_RELAY_IDENTITY_BROKER_PASSWORD:?set it in .env}
  ONEHALL_RELAY_CASES_BROKER_PASSWORD=${ONEHALL_RELAY_CASES_BROKER_PASSWORD:?set it in .env}
  ONEHALL_RELAY_RATING_BROKER_PASSWORD=${ONEHALL_RELAY_RATING_BROKER_PASSWORD:?set it in .env}
  ONEHALL_WEBHOOKS_CASES_BROKER_PASSWORD=${ONEHALL_WEBHOOKS_CASES_BROKER_PASSWORD:?set it in .env}
  ONEHALL_IDENTITY_BROKER_PASSWORD=${ONEHALL_IDENTITY_BROKER_PASSWORD:?set it in .env}
  ONEHALL_CASES_BROKER_PASSWORD=${ONEHALL_CASES_BROKER_PASSWORD:?set it in .env}
  ONEHALL_NOTIFY_BROKER_PASSWORD=${ONEHALL_NOTIFY_BROKER_PASSWORD:?set it in .env}
  ONEHALL_RATING_BROKER_PASSWORD=${ONEHALL_RATING_BROKER_PASSWORD:?set it in .env}
  ONEHALL_GATEWAY_BROKER_PASSWORD=${ONEHALL_GATEWAY_BROKER_PASSWORD:?set it in .env}
  ONEHALL_OPERATOR_BROKER_PASSWORD=${ONEHALL_OPERATOR_BROKER_PASSWORD:?set it in .env}
  ONEHALL_RPC_SECRET=${ONEHALL_RPC_SECRET:?set it in .env}
  ONEHALL_COOKIE_KEY=${ONEHALL_COOKIE_KEY:?set it in .env}
  ONEHALL_CASES_KEY=${ONEHALL_CASES_KEY:?set it in .env}
  ONEHALL_FILES_KEY=${ONEHALL_FILES_KEY:?set it in .env. docs/operate/run/keys.md says how to generate a key}
  ONEHALL_RATING_KEY=${ONEHALL_RATING_KEY:?set it in .env. docs/operate/run/keys.md says how to generate a key}
  ONEHALL_WEBHOOK_KEY=${ONEHALL_WEBHOOK_KEY:?set it in .env}
  ONEHALL_WEB_CLIENT_SECRET=${ONEHALL_WEB_CLIENT_SECRET:?set it in .env}
  ONEHALL_NOTIFY_CLIENT_SECRET=${ONEHALL_NOTIFY_CLIENT_SECRET:?set it in .env}
  ONEHALL_SMTP_HOST=${ONEHALL_SMTP_HOST:?set it in .env}
  ONEHALL_SMTP_PORT=${ONEHALL_SMTP_PORT:?set it in .env}
  ONEHALL_MAIL_FROM=${ONEHALL_MAIL_FROM:?set it in .env}

x-process: &process
  image: onehall:${ONEHALL_VERSION:-local}
  # only `migrate` builds it: parallel builds of one tag can fail with "image already exists"
  pull_policy: never
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  networks: [inside]
  restart: unless-stopped
  stop_grace_period: 20s
  mem_limit: 512m
  pids_limit: 256
  logging: &logging
    driver: json-file
    options: { max-size: 10m, max-file: "5" }

# Each check costs Docker a new process in the container, so a shorter interval would keep an idle platform busy. The long
# timeout and start period are for a busy machine: `up --wait` fails as soon as one container is unhealthy
x-healthcheck-times: &healthcheck-times
  interval: 30s
  timeout: 30s
  retries: 3
  start_period: 5m

# Also ends a process that hangs, so that it starts again (chassis/alive.py)
x-healthcheck: &process-healthcheck
  <<: *healthcheck-times
  test: [CMD, python, -m, chassis.alive, "http://127.0.0.1:8001/readyz"]

x-environment: &environment
  ONEHALL_ENVIRONMENT: production
  ONEHALL_BASE_URL: ${ONEHALL_BASE_URL:-}
  ONEHALL_PORT: "8000"
  ONEHALL_HTTP_HOST: 0.0.0.0
  ONEHALL_HTTP_PORT: "8001"
  # docs/operate/run/traces.md
  OTEL_EXPORTER_OTLP_ENDPOINT: ${OTEL_EXPORTER_OTLP_ENDPOINT:-}
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: ${OTEL_EXPORTER_OTLP_TRACES_ENDPOINT:-}
  OTEL_EXPORTER_OTLP_PROTOCOL: ${OTEL_EXPORTER_OTLP_PROTOCOL:-}
  OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: ${OTEL_EXPORTER_OTLP_TRACES_PROTOCOL:-}
  OTEL_EXPORTER_OTLP_HEADERS: ${OTEL_EXPORTER_OTLP_HEADERS:-}
  OTEL_EXPORTER_OTLP_TRACES_HEADERS: ${OTEL_EXPORTER_OTLP_TRACES_HEADERS:-}
  OTEL_SDK_DISABLED: ${OTEL_SDK_DISABLED:-}
  OTEL_TRACES_EXPORTER: ${OTEL_TRACES_EXPORTER:-}
  OTEL_TRACES_SAMPLER: ${OTEL_TRACES_SAMPLER:-}
  OTEL_TRACES_SAMPLER_ARG: ${OTEL_TRACES_SAMPLER_ARG:-}
  OTEL_RESOURCE_ATTRIBUTES: ${OTEL_RESOURCE_ATTRIBUTES:-}
  OTEL_SERVICE_NAME: ${OTEL_SERVICE_NAME:-}

x-rpc: &rpc
  ONEHALL_RPC_SECRET: ${ONEHALL_RPC_SECRET:-}

x-cookie-keys: &cookie-keys
  ONEHALL_COOKIE_KEY: ${ONEHALL_COOKIE_KEY:-}
  ONEHALL_OTHER_COOKIE_KEY: ${ONEHALL_OTHER_COOKIE_KEY:-}

x-cases-keys: &cases-keys
  ONEHALL_CASES_KEY: ${ONEHALL_CASES_KEY:-}
  ONEHALL_OTHER_CASES_KEY: ${ONEHALL_OTHER_CASES_KEY:-}

x-rating-keys: &rating-keys
  ONEHALL_RATING_KEY: ${ONEHALL_RATING_KEY:-}
  ONEHALL_OTHER_RATING_KEY: ${ONEHALL_OTHER_RATING_KEY:-}

x-webhook-keys: &webhook-keys
  ONEHALL_WEBHOOK_KEY: ${ONEHALL_WEBHOOK_KEY:-}
  ONEHALL_OTHER_WEBHOOK_KEY: ${ONEHALL_OTHER_WEBHOOK_KEY:-}

# for processes that send to third parties' URLs
x-sending: &sending
  ONEHALL_WEBHOOK_PRIVATE_ADDRESSES: ${ONEHALL_WEBHOOK_PRIVATE_ADDRESSES:-}
  ONEHALL_WEBHOOK_CA_FILE: ${ONEHALL_WEBHOOK_CA_FILE:-}
  ONEHALL_WEBHOOK_TIMEOUT_SECONDS: ${ONEHALL_WEBHOOK_TIMEOUT_SECONDS:-}

# for processes that call an external URL which the operator has set
x-way-out: &way-out
  HTTP_PROXY: ${HTTP_PROXY:-}
  HTTPS_PROXY: ${HTTPS_PROXY:-}
  ALL_PROXY: ${ALL_PROXY:-}
  NO_PROXY: ${NO_PROXY:-}
  # Compose adds Docker's own proxy in both cases unless a variable is set here, and Python prefers the lower case
  http_proxy: ${HTTP_PROXY:-}
  https_proxy: ${HTTPS_PROXY:-}
  all_proxy: ${ALL_PROXY:-}
  no_proxy: ${NO_PROXY:-}
  # a name of our own, because some shells set SSL_CERT_FILE to a file that no container has
  SSL_CERT_FILE: ${ONEHALL_CA_FILE:-}

x-files: &files
  ONEHALL_FILES_URL: ${ONEHALL_FILES_URL:-file:///files}
  ONEHALL_FILES_SECRET: ${ONEHALL_FILES_SECRET:-}
  ONEHALL_FILES_KEY: ${ONEHALL_FILES_KEY:-}
  ONEHALL_OTHER_FILES_KEY: ${ONEHALL_OTHER_FILES_KEY:-}
  ONEHALL_FILES_BUCKET_IN_HOST: ${ONEHALL_FILES_BUCKET_IN_HOST:-}

x-history: &history
  ONEHALL_HISTORY_MONTHS: ${ONEHALL_HISTORY_MONTHS:-}

# your own files: a setting names /etc/onehall/places.yaml for ./deploy/compose/own/places.yaml
x-own-files: &own-files ["./deploy/compose/own:/etc/onehall:ro"]

x-identity-database: &identity-database
  ONEHALL_IDENTITY_DATABASE_URL: postgresql://identity:${ONEHALL_IDENTITY_DATABASE_PASSWORD:-}@postgres:5432/identity

x-cases-database: &cases-database
  ONEHALL_CASES_DATABASE_URL: postgresql://cases:${ONEHALL_CASES_DATABASE_PASSWORD:-}@postgres:5432/cases

x-notify-database: &notify-database
  ONEHALL_NOTIFY_DATABASE_URL: postgresql://notify:${ONEHALL_NOTIFY_DATABASE_PASSWORD:-}@postgres:5432/notify

# the client that asks the API for addresses and codes
x-notify-api: &notify-api
  ONEHALL_API_URL: http://gateway:8000
  ONEHALL_NOTIFY_CLIENT_SECRET: ${ONEHALL_NOTIFY_CLIENT_SECRET:-}

x-rating-database: &rating-database
  ONEHALL_RATING_DATABASE_URL: postgresql://rating:${ONEHALL_RATING_DATABASE_PASSWORD:-}@postgres:5432/rating

x-backend: &backend
  <<: *process
  healthcheck: *process-healthcheck
  depends_on:
    migrate: { condition: service_completed_successfully }
    broker-accounts: { condition: service_completed_successfully }

x-relay: &relay
  <<: *backend
  healthcheck:
    <<: *process-healthcheck
    # not /readyz: only the relay that leads is ready, and a second one waits until it leads
    test: [CMD, python, -m, chassis.alive, "http://127.0.0.1:8001/healthz"]

services:
  rabbitmq:
    # a setting, because a volume must pass through every series, and none can be undone
    image: ${ONEHALL_RABBITMQ_IMAGE:-}
    entrypoint: [sh, /onehall/rabbitmq.sh, docker-entrypoint.sh]
    command: [rabbitmq-server]
    # the node's name, and with it its data, follows the host name
    hostname: rabbitmq
    environment:
      # the operator's account; each process has an account of its own
      RABBITMQ_DEFAULT_USER: onehall
      RABBITMQ_DEFAULT_PASS: ${RABBITMQ_PASSWORD:-}
    volumes:
      - broker:/var/lib/rabbitmq
      - ./deploy/compose/rabbitmq.sh:/onehall/rabbitmq.sh:ro
      - ./deploy/compose/rabbitmq/onehall.conf:/etc/rabbitmq/conf.d/50-onehall.conf:ro
      - ./deploy/compose/rabbitmq/advanced.config:/etc/rabbitmq/advanced.config:ro
      - ./deploy/compose/rabbitmq/enabled_plugins:/etc/rabbitmq/enabled_plugins:ro
    networks: [inside]
    healthcheck:
      <<: *healthcheck-times
      # The node opens this port as the last step of its start. `rabbitmq-diagnostics` would start Erlang for each check
      test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/5672"]
      # shorter for the broker and the database, because all processes wait for them at a start
      interval: 15s
    restart: unless-stopped
    stop_grace_period: 60s
    # its memory alarm and its write-ahead log follow from this limit
    mem_limit: ${ONEHALL_RABBITMQ_MEMORY:-1g}
    ulimits:
      nofile: ${ONEHALL_RABBITMQ_OPEN_FILES:-65536}
    logging: *logging

  postgres:
    image: postgres:17-bookworm
    environment:
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:-}
      POSTGRES_INITDB_ARGS: --auth-host=scram-sha-256 --data-checksums
      ONEHALL_IDENTITY_DATABASE_PASSWORD: ${ONEHALL_IDENTITY_DATABASE_PASSWORD:-}
      ONEHALL_CASES_DATABASE_PASSWORD: ${ONEHALL_CASES_DATABASE_PASSWORD:-}
      ONEHALL_NOTIFY_DATABASE_PASSWORD: ${ONEHALL_NOTIFY_DATABASE_PASSWORD:-}
      ONEHALL_RATING_DATABASE_PASSWORD: ${ONEHALL_RATING_DATABASE_PASSWORD:-}
    entrypoint: [sh, /onehall/postgres.sh, docker-entrypoint.sh]
    # Log neither failed statements nor the details of errors, because they contain what people filled into forms. Keep
    # the write-ahead log for as long as a backup takes
    command: [postgres, -c, max_connections=300, -c, log_min_error_statement=panic, -c, log_error_verbosity=terse,
      -c, wal_keep_size=2GB]
    volumes:
      - database:/var/lib/postgresql/data
      - ./deploy/compose/postgres.sh:/onehall/postgres.sh:ro
      - ./deploy/compose/create-databases.sh:/docker-entrypoint-initdb.d/create-databases.sh:ro
    networks: [inside]
    healthcheck:
      <<: *healthcheck-times
      # over TCP, because while the init script runs, the server listens only on its socket
      test: [CMD, pg_isready, -q, -h, 127.0.0.1, -U, postgres, -t, "20"]
      interval: 15s
    restart: unless-stopped
    stop_grace_period: 60s
    shm_size: 256m
    # its buffers follow from this limit
    mem_limit: ${ONEHALL_POSTGRES_MEMORY:-2g}
    logging: *logging

  migrate:
    <<: *process
    build: .
    # `docker compose restart` ignores `depends_on`, so this job and the next one wait by themselves
    command: [chassis.migrate, --wait]
    environment:
      <<: [*environment, *identity-database, *cases-database, *notify-database, *rating-database]
    depends_on:
      postgres: { condition: service_healthy }
    restart: on-failure:3

  # Gives the broker the accounts of onehall/contracts/broker_accounts.py with these passwords. This runs at each start, so new
  # accounts and passwords are added
  broker-accounts:
    <<: *process
    command: [chassis.broker_definitions, apply, --wait]
    environment:
      ONEHALL_BROKER_MANAGEMENT_URL: http://onehall:${RABBITMQ_PASSWORD:-}@rabbitmq:15672
      ONEHALL_RELAY_IDENTITY_BROKER_PASSWORD: ${ONEHALL_RELAY_IDENTITY_BROKER_PASSWORD:-}
      ONEHALL_RELAY_CASES_BROKER_PASSWORD: ${ONEHALL_RELAY_CASES_BROKER_PASSWORD:-}
      ONEHALL_RELAY_RATING_BROKER_PASSWORD: ${ONEHALL_RELAY_RATING_BROKER_PASSWORD:-}
      ONEHALL_WEBHOOKS_CASES_BROKER_PASSWORD: ${ONEHALL_WEBHOOKS_CASES_BROKER_PASSWORD:-}
      ONEHALL_IDENTITY_BROKER_PASSWORD: ${ONEHALL_IDENTITY_BROKER_PASSWORD:-}
      ONEHALL_CASES_BROKER_PASSWORD: ${ONEHALL_CASES_BROKER_PASSWORD:-}
      ONEHALL_NOTIFY_BROKER_PASSWORD: ${ONEHALL_NOTIFY_BROKER_PASSWORD:-}
      ONEHALL_RATING_BROKER_PASSWORD: ${ONEHALL_RATING_BROKER_PASSWORD:-}
      ONEHALL_GATEWAY_BROKER_PASSWORD: ${ONEHALL_GATEWAY_BROKER_PASSWORD:-}
      ONEHALL_OPERATOR_BROKER_PASSWORD: ${ONEHALL_OPERATOR_BROKER_PASSWORD:-}
    depends_on:
      rabbitmq: { condition: service_healthy }
    restart: on-failure:3

  relay-identity:
    <<: *relay
    command: [chassis.relay, identity]
    environment:
      <<: [*environment, *history, *identity-database]
      AMQP_URI: amqp://relay-identity:${ONEHALL_RELAY_IDENTITY_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_BROKER_MANAGEMENT_URL: http://relay-identity:${ONEHALL_RELAY_IDENTITY_BROKER_PASSWORD:-}@rabbitmq:15672

  relay-cases:
    <<: *relay
    command: [chassis.relay, cases]
    environment:
      <<: [*environment, *history, *cases-database]
      AMQP_URI: amqp://relay-cases:${ONEHALL_RELAY_CASES_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_BROKER_MANAGEMENT_URL: http://relay-cases:${ONEHALL_RELAY_CASES_BROKER_PASSWORD:-}@rabbitmq:15672

  relay-rating:
    <<: *relay
    command: [chassis.relay, rating]
    environment:
      <<: [*environment, *history, *rating-database]
      AMQP_URI: amqp://relay-rating:${ONEHALL_RELAY_RATING_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_BROKER_MANAGEMENT_URL: http://relay-rating:${ONEHALL_RELAY_RATING_BROKER_PASSWORD:-}@rabbitmq:15672

  webhooks-cases:
    <<: *relay
    command: [chassis.webhooks, cases]
    environment:
      <<: [*environment, *webhook-keys, *sending, *cases-database]
      AMQP_URI: amqp://webhooks-cases:${ONEHALL_WEBHOOKS_CASES_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_WEBHOOK_RETENTION_DAYS: ${ONEHALL_WEBHOOK_RETENTION_DAYS:-}
    volumes: *own-files
    # outside: the endpoints of webhooks
    networks: [inside, outside]

  logout-identity:
    <<: *relay
    command: [services.identity.notices]
    environment:
      <<: [*environment, *way-out, *cookie-keys, *sending, *identity-database]
    volumes: *own-files
    # outside: the URLs of clients, and external logins
    networks: [inside, outside]

  registries-cases:
    <<: *relay
    command: [services.cases.registries]
    environment:
      <<: [*environment, *way-out, *cases-keys, *cases-database]
      ONEHALL_EVIDENCE_SECRETS: ${ONEHALL_EVIDENCE_SECRETS:-}
    volumes: *own-files
    # outside: the registers of evidence
    networks: [inside, outside]

  # runs with the profile `seals`
  seals-cases:
    <<: *relay
    profiles: [seals]
    command: [gateway.official_seals]
    environment:
      <<: [*environment, *way-out, *rpc, *files]
      ONEHALL_CASES_URL: http://cases:8001
      ONEHALL_SEAL_URL: ${ONEHALL_SEAL_URL:-}
      ONEHALL_SEAL_SECRET: ${ONEHALL_SEAL_SECRET:-}
      ONEHALL_SEAL_ADAPTER_FILE: ${ONEHALL_SEAL_ADAPTER_FILE:-}
    volumes: ["files:/files", "./deploy/compose/own:/etc/onehall:ro"]
    # outside: the seal service
    networks: [inside, outside]

  sender-notify:
    <<: *relay
    command: [services.notify.sender]
    environment:
      <<: [*environment, *way-out, *notify-api, *sending, *notify-database]
      ONEHALL_SMTP_HOST: ${ONEHALL_SMTP_HOST:-}
      ONEHALL_SMTP_PORT: ${ONEHALL_SMTP_PORT:-}
      ONEHALL_SMTP_STARTTLS: ${ONEHALL_SMTP_STARTTLS:-}
      ONEHALL_SMTP_TLS: ${ONEHALL_SMTP_TLS:-}
      ONEHALL_SMTP_USER: ${ONEHALL_SMTP_USER:-}
      ONEHALL_SMTP_PASSWORD: ${ONEHALL_SMTP_PASSWORD:-}
      ONEHALL_MAIL_FROM: ${ONEHALL_MAIL_FROM:-}
      ONEHALL_MAIL_LEASE_SECONDS: ${ONEHALL_MAIL_LEASE_SECONDS:-}
      ONEHALL_TIME_ZONE: ${ONEHALL_TIME_ZONE:-}
      ONEHALL_NIGHT_HOURS: ${ONEHALL_NIGHT_HOURS:-}
      ONEHALL_SMS_URL: ${ONEHALL_SMS_URL:-https://sms.tencentcloudapi.com}
      ONEHALL_SMS_REGION: ${ONEHALL_SMS_REGION:-ap-guangzhou}
      ONEHALL_SMS_SECRET_ID: ${ONEHALL_SMS_SECRET_ID:-}
      ONEHALL_SMS_SECRET_KEY: ${ONEHALL_SMS_SECRET_KEY:-}
      ONEHALL_SMS_APP_ID: ${ONEHALL_SMS_APP_ID:-}
      ONEHALL_SMS_SIGN_NAME: ${ONEHALL_SMS_SIGN_NAME:-}
      ONEHALL_SMS_TEMPLATES: ${ONEHALL_SMS_TEMPLATES:-}
      ONEHALL_SMS_NOTICE_TEMPLATES: ${ONEHALL_SMS_NOTICE_TEMPLATES:-}
      ONEHALL_SMS_NOTICE_SIGN_IN_TEMPLATES: ${ONEHALL_SMS_NOTICE_SIGN_IN_TEMPLATES:-}
      ONEHALL_SMS_NOTICE_MANDATE_TEMPLATES: ${ONEHALL_SMS_NOTICE_MANDATE_TEMPLATES:-}
      ONEHALL_SMS_NOTICE_CREDENTIALS_TEMPLATES: ${ONEHALL_SMS_NOTICE_CREDENTIALS_TEMPLATES:-}
      ONEHALL_SMS_NOTICE_RECOVERY_TEMPLATES: ${ONEHALL_SMS_NOTICE_RECOVERY_TEMPLATES:-}
      ONEHALL_SMS_RECOVERY_TEMPLATES: ${ONEHALL_SMS_RECOVERY_TEMPLATES:-}
      ONEHALL_SMS_INVITATION_TEMPLATES: ${ONEHALL_SMS_INVITATION_TEMPLATES:-}
      ONEHALL_SMS_TAKEN_TEMPLATES: ${ONEHALL_SMS_TAKEN_TEMPLATES:-}
      ONEHALL_SMS_REQUEST_TEMPLATES: ${ONEHALL_SMS_REQUEST_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_TEMPLATES: ${ONEHALL_SMS_ABROAD_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_NOTICE_TEMPLATES: ${ONEHALL_SMS_ABROAD_NOTICE_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_RECOVERY_TEMPLATES: ${ONEHALL_SMS_ABROAD_RECOVERY_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_TAKEN_TEMPLATES: ${ONEHALL_SMS_ABROAD_TAKEN_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_REQUEST_TEMPLATES: ${ONEHALL_SMS_ABROAD_REQUEST_TEMPLATES:-}
      ONEHALL_SMS_NEWS_TEMPLATES: ${ONEHALL_SMS_NEWS_TEMPLATES:-}
      ONEHALL_SMS_ANSWER_TEMPLATES: ${ONEHALL_SMS_ANSWER_TEMPLATES:-}
      ONEHALL_SMS_OFFER_TEMPLATES: ${ONEHALL_SMS_OFFER_TEMPLATES:-}
      ONEHALL_SMS_COMPANY_TEMPLATES: ${ONEHALL_SMS_COMPANY_TEMPLATES:-}
      ONEHALL_SMS_RECORD_TEMPLATES: ${ONEHALL_SMS_RECORD_TEMPLATES:-}
      ONEHALL_SMS_GUARDIAN_TEMPLATES: ${ONEHALL_SMS_GUARDIAN_TEMPLATES:-}
      ONEHALL_SMS_MANDATE_OFFER_TEMPLATES: ${ONEHALL_SMS_MANDATE_OFFER_TEMPLATES:-}
      ONEHALL_SMS_CLOSED_TEMPLATES: ${ONEHALL_SMS_CLOSED_TEMPLATES:-}
      ONEHALL_SMS_REPLY_TEMPLATES: ${ONEHALL_SMS_REPLY_TEMPLATES:-}
      ONEHALL_SMS_RECEIVED_TEMPLATES: ${ONEHALL_SMS_RECEIVED_TEMPLATES:-}
      ONEHALL_SMS_DECIDED_TEMPLATES: ${ONEHALL_SMS_DECIDED_TEMPLATES:-}
      ONEHALL_SMS_COLLECT_TEMPLATES: ${ONEHALL_SMS_COLLECT_TEMPLATES:-}
      ONEHALL_SMS_QUESTION_TEMPLATES: ${ONEHALL_SMS_QUESTION_TEMPLATES:-}
      ONEHALL_SMS_APPOINTMENT_TEMPLATES: ${ONEHALL_SMS_APPOINTMENT_TEMPLATES:-}
      ONEHALL_SMS_RATING_TEMPLATES: ${ONEHALL_SMS_RATING_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_NEWS_TEMPLATES: ${ONEHALL_SMS_ABROAD_NEWS_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_ANSWER_TEMPLATES: ${ONEHALL_SMS_ABROAD_ANSWER_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_OFFER_TEMPLATES: ${ONEHALL_SMS_ABROAD_OFFER_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_COMPANY_TEMPLATES: ${ONEHALL_SMS_ABROAD_COMPANY_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_RECORD_TEMPLATES: ${ONEHALL_SMS_ABROAD_RECORD_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_GUARDIAN_TEMPLATES: ${ONEHALL_SMS_ABROAD_GUARDIAN_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_MANDATE_OFFER_TEMPLATES: ${ONEHALL_SMS_ABROAD_MANDATE_OFFER_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_CLOSED_TEMPLATES: ${ONEHALL_SMS_ABROAD_CLOSED_TEMPLATES:-}
      ONEHALL_SMS_ABROAD_REPLY_TEMPLATES: ${ONEHALL_SMS_ABROAD_REPLY_TEMPLATES:-}
      ONEHALL_SMTP_CONNECTIONS: ${ONEHALL_SMTP_CONNECTIONS:-}
      ONEHALL_MAIL_A_MINUTE: ${ONEHALL_MAIL_A_MINUTE:-}
      ONEHALL_BOUNCE_ADDRESS: ${ONEHALL_BOUNCE_ADDRESS:-}
      ONEHALL_IMAP_HOST: ${ONEHALL_IMAP_HOST:-}
      ONEHALL_IMAP_PORT: ${ONEHALL_IMAP_PORT:-}
      ONEHALL_IMAP_TLS: ${ONEHALL_IMAP_TLS:-}
      ONEHALL_IMAP_USER: ${ONEHALL_IMAP_USER:-}
      ONEHALL_IMAP_PASSWORD: ${ONEHALL_IMAP_PASSWORD:-}
      ONEHALL_IMAP_FOLDER: ${ONEHALL_IMAP_FOLDER:-}
      ONEHALL_SMS_A_MINUTE: ${ONEHALL_SMS_A_MINUTE:-}
      ONEHALL_SMS_A_DAY: ${ONEHALL_SMS_A_DAY:-}
      ONEHALL_SMS_A_DAY_PER_NUMBER: ${ONEHALL_SMS_A_DAY_PER_NUMBER:-}
      ONEHALL_SMS_PROVIDERS: ${ONEHALL_SMS_PROVIDERS:-}
      ONEHALL_ALIYUN_URL: ${ONEHALL_ALIYUN_URL:-}
      ONEHALL_ALIYUN_KEY_ID: ${ONEHALL_ALIYUN_KEY_ID:-}
      ONEHALL_ALIYUN_KEY_SECRET: ${ONEHALL_ALIYUN_KEY_SECRET:-}
      ONEHALL_ALIYUN_SIGN_NAME: ${ONEHALL_ALIYUN_SIGN_NAME:-}
      ONEHALL_ALIYUN_TEMPLATES: ${ONEHALL_ALIYUN_TEMPLATES:-}
      ONEHALL_ALIYUN_NOTICE_TEMPLATES: ${ONEHALL_ALIYUN_NOTICE_TEMPLATES:-}
      ONEHALL_ALIYUN_NOTICE_SIGN_IN_TEMPLATES: ${ONEHALL_ALIYUN_NOTICE_SIGN_IN_TEMPLATES:-}
      ONEHALL_ALIYUN_NOTICE_MANDATE_TEMPLATES: ${ONEHALL_ALIYUN_NOTICE_MANDATE_TEMPLATES:-}
      ONEHALL_ALIYUN_NOTICE_CREDENTIALS_TEMPLATES: ${ONEHALL_ALIYUN_NOTICE_CREDENTIALS_TEMPLATES:-}
      ONEHALL_ALIYUN_NOTICE_RECOVERY_TEMPLATES: ${ONEHALL_ALIYUN_NOTICE_RECOVERY_TEMPLATES:-}
      ONEHALL_ALIYUN_RECOVERY_TEMPLATES: ${ONEHALL_ALIYUN_RECOVERY_TEMPLATES:-}
      ONEHALL_ALIYUN_INVITATION_TEMPLATES: ${ONEHALL_ALIYUN_INVITATION_TEMPLATES:-}
      ONEHALL_ALIYUN_TAKEN_TEMPLATES: ${ONEHALL_ALIYUN_TAKEN_TEMPLATES:-}
      ONEHALL_ALIYUN_REQUEST_TEMPLATES: ${ONEHALL_ALIYUN_REQUEST_TEMPLATES:-}
      ONEHALL_ALIYUN_NEWS_TEMPLATES: ${ONEHALL_ALIYUN_NEWS_TEMPLATES:-}
      ONEHALL_ALIYUN_ANSWER_TEMPLATES: ${ONEHALL_ALIYUN_ANSWER_TEMPLATES:-}
      ONEHALL_ALIYUN_OFFER_TEMPLATES: ${ONEHALL_ALIYUN_OFFER_TEMPLATES:-}
      ONEHALL_ALIYUN_COMPANY_TEMPLATES: ${ONEHALL_ALIYUN_COMPANY_TEMPLATES:-}
      ONEHALL_ALIYUN_RECORD_TEMPLATES: ${ONEHALL_ALIYUN_RECORD_TEMPLATES:-}
      ONEHALL_ALIYUN_GUARDIAN_TEMPLATES: ${ONEHALL_ALIYUN_GUARDIAN_TEMPLATES:-}
      ONEHALL_ALIYUN_MANDATE_OFFER_TEMPLATES: ${ONEHALL_ALIYUN_MANDATE_OFFER_TEMPLATES:-}
      ONEHALL_ALIYUN_CLOSED_TEMPLATES: ${ONEHALL_ALIYUN_CLOSED_TEMPLATES:-}
      ONEHALL_ALIYUN_REPLY_TEMPLATES: ${ONEHALL_ALIYUN_REPLY_TEMPLATES:-}
      ONEHALL_ALIYUN_RECEIVED_TEMPLATES: ${ONEHALL_ALIYUN_RECEIVED_TEMPLATES:-}
      ONEHALL_ALIYUN_DECIDED_TEMPLATES: ${ONEHALL_ALIYUN_DECIDED_TEMPLATES:-}
      ONEHALL_ALIYUN_COLLECT_TEMPLATES: ${ONEHALL_ALIYUN_COLLECT_TEMPLATES:-}
      ONEHALL_ALIYUN_QUESTION_TEMPLATES: ${ONEHALL_ALIYUN_QUESTION_TEMPLATES:-}
      ONEHALL_ALIYUN_APPOINTMENT_TEMPLATES: ${ONEHALL_ALIYUN_APPOINTMENT_TEMPLATES:-}
      ONEHALL_ALIYUN_RATING_TEMPLATES: ${ONEHALL_ALIYUN_RATING_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_NOTICE_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_NOTICE_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_RECOVERY_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_RECOVERY_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_TAKEN_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_TAKEN_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_REQUEST_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_REQUEST_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_NEWS_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_NEWS_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_ANSWER_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_ANSWER_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_OFFER_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_OFFER_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_COMPANY_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_COMPANY_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_RECORD_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_RECORD_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_GUARDIAN_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_GUARDIAN_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_MANDATE_OFFER_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_MANDATE_OFFER_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_CLOSED_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_CLOSED_TEMPLATES:-}
      ONEHALL_ALIYUN_ABROAD_REPLY_TEMPLATES: ${ONEHALL_ALIYUN_ABROAD_REPLY_TEMPLATES:-}
      ONEHALL_ALIYUN_A_MINUTE: ${ONEHALL_ALIYUN_A_MINUTE:-}
      ONEHALL_ALIYUN_A_DAY: ${ONEHALL_ALIYUN_A_DAY:-}
      ONEHALL_SMPP_HOST: ${ONEHALL_SMPP_HOST:-}
      ONEHALL_SMPP_PORT: ${ONEHALL_SMPP_PORT:-}
      ONEHALL_SMPP_TLS: ${ONEHALL_SMPP_TLS:-}
      ONEHALL_SMPP_SYSTEM_ID: ${ONEHALL_SMPP_SYSTEM_ID:-}
      ONEHALL_SMPP_PASSWORD: ${ONEHALL_SMPP_PASSWORD:-}
      ONEHALL_SMPP_SYSTEM_TYPE: ${ONEHALL_SMPP_SYSTEM_TYPE:-}
      ONEHALL_SMPP_SENDER: ${ONEHALL_SMPP_SENDER:-}
      ONEHALL_SMPP_TAKES_REPLIES: ${ONEHALL_SMPP_TAKES_REPLIES:-}
      ONEHALL_SMPP_SIGNATURE: ${ONEHALL_SMPP_SIGNATURE:-}
      ONEHALL_SMPP_WINDOW: ${ONEHALL_SMPP_WINDOW:-}
      ONEHALL_SMPP_A_MINUTE: ${ONEHALL_SMPP_A_MINUTE:-}
      ONEHALL_STAFF_ROBOTS: ${ONEHALL_STAFF_ROBOTS:-}
      ONEHALL_WECHAT_URL: ${ONEHALL_WECHAT_URL:-}
      ONEHALL_WECHAT_APP_ID: ${ONEHALL_WECHAT_APP_ID:-}
      ONEHALL_WECHAT_APP_SECRET: ${ONEHALL_WECHAT_APP_SECRET:-}
      ONEHALL_WECHAT_TEMPLATE: ${ONEHALL_WECHAT_TEMPLATE:-}
      ONEHALL_BULLETIN_POSTS: ${ONEHALL_BULLETIN_POSTS:-}
      ONEHALL_WEIBO_URL: ${ONEHALL_WEIBO_URL:-}
      ONEHALL_WEIBO_TOKEN: ${ONEHALL_WEIBO_TOKEN:-}
      ONEHALL_PUSH_PRIVATE_KEY: ${ONEHALL_PUSH_PRIVATE_KEY:-}
      ONEHALL_PUSH_PUBLIC_KEY: ${ONEHALL_PUSH_PUBLIC_KEY:-}
      ONEHALL_PUSH_CONTACT: ${ONEHALL_PUSH_CONTACT:-}
      ONEHALL_LETTERS: ${ONEHALL_LETTERS:-}
    volumes: *own-files
    # outside: the mail server, the providers of text messages, and the push services of browsers
    networks: [inside, outside]

  identity:
    <<: *backend
    command: [services.identity]
    # outside: the population register
    networks: [inside, outside]
    environment:
      <<: [*environment, *way-out, *rpc, *cookie-keys, *identity-database]
      AMQP_URI: amqp://identity:${ONEHALL_IDENTITY_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_BROKER_MANAGEMENT_URL: http://identity:${ONEHALL_IDENTITY_BROKER_PASSWORD:-}@rabbitmq:15672
      ONEHALL_BROKER_TOKEN_SECONDS: ${ONEHALL_BROKER_TOKEN_SECONDS:-}
      ONEHALL_BROKER_GRACE_SECONDS: ${ONEHALL_BROKER_GRACE_SECONDS:-}
      ONEHALL_SIGNING_KEY_DAYS: ${ONEHALL_SIGNING_KEY_DAYS:-}
      ONEHALL_WECHAT_APP_ID: ${ONEHALL_WECHAT_APP_ID:-}
      ONEHALL_ACCESS_LOG_YEARS: ${ONEHALL_ACCESS_LOG_YEARS:-}
      ONEHALL_LOOK_REPORT_DAYS: ${ONEHALL_LOOK_REPORT_DAYS:-}
      ONEHALL_RECOVERY_WAIT_HOURS: ${ONEHALL_RECOVERY_WAIT_HOURS:-}
      ONEHALL_RECOVERY_LONG_WAIT_HOURS: ${ONEHALL_RECOVERY_LONG_WAIT_HOURS:-}
      ONEHALL_REGISTRY_URL: ${ONEHALL_REGISTRY_URL:-}
      ONEHALL_REGISTRY_CLIENT_ID: ${ONEHALL_REGISTRY_CLIENT_ID:-onehall}
      ONEHALL_REGISTRY_CLIENT_SECRET: ${ONEHALL_REGISTRY_CLIENT_SECRET:-}
      ONEHALL_COMPANY_REGISTRY_URL: ${ONEHALL_COMPANY_REGISTRY_URL:-}
      ONEHALL_COMPANY_REGISTRY_CLIENT_ID: ${ONEHALL_COMPANY_REGISTRY_CLIENT_ID:-onehall}
      ONEHALL_COMPANY_REGISTRY_CLIENT_SECRET: ${ONEHALL_COMPANY_REGISTRY_CLIENT_SECRET:-}
      AUTHLIB_INSECURE_TRANSPORT: ${AUTHLIB_INSECURE_TRANSPORT:-}
    volumes: *own-files

  cases:
    <<: *backend
    command: [services.cases]
    # it imports an uploaded list of services in a second process
    mem_limit: 1536m
    environment:
      <<: [*environment, *rpc, *cases-keys, *webhook-keys, *cases-database]
      ONEHALL_LOST_KEYS: ${ONEHALL_LOST_KEYS:-}
      AMQP_URI: amqp://cases:${ONEHALL_CASES_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_PLACES_FILE: ${ONEHALL_PLACES_FILE:-}
      ONEHALL_CALENDAR_FILE: ${ONEHALL_CALENDAR_FILE:-}
      ONEHALL_DUE_SOON_DAYS: ${ONEHALL_DUE_SOON_DAYS:-}
      ONEHALL_ANSWER_DAYS: ${ONEHALL_ANSWER_DAYS:-}
      ONEHALL_ESCALATIONS: ${ONEHALL_ESCALATIONS:-}
      ONEHALL_ASSISTANT_NETWORKS: ${ONEHALL_ASSISTANT_NETWORKS:-}
      ONEHALL_CONFIRMATION_ASSURANCE: ${ONEHALL_CONFIRMATION_ASSURANCE:-}
      ONEHALL_FAIRNESS_FIGURES: ${ONEHALL_FAIRNESS_FIGURES:-}
      ONEHALL_MESSAGE_DEPARTMENT: ${ONEHALL_MESSAGE_DEPARTMENT:-}
      ONEHALL_SEAL_URL: ${ONEHALL_SEAL_URL:-}
    volumes: *own-files

  notify:
    <<: *backend
    command: [services.notify]
    environment:
      <<: [*environment, *rpc, *notify-api, *notify-database]
      AMQP_URI: amqp://notify:${ONEHALL_NOTIFY_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_TIME_ZONE: ${ONEHALL_TIME_ZONE:-}
      ONEHALL_SMS_CALLBACK_SECRET: ${ONEHALL_SMS_CALLBACK_SECRET:-}
      ONEHALL_DELIVERY_DAYS: ${ONEHALL_DELIVERY_DAYS:-}
      ONEHALL_RATING_REPLY_DAYS: ${ONEHALL_RATING_REPLY_DAYS:-}
      ONEHALL_BULLETIN_POSTS: ${ONEHALL_BULLETIN_POSTS:-}
      ONEHALL_LETTER_DAYS: ${ONEHALL_LETTER_DAYS:-}
      ONEHALL_CALENDAR_FILE: ${ONEHALL_CALENDAR_FILE:-}
      ONEHALL_WECHAT_TOKEN: ${ONEHALL_WECHAT_TOKEN:-}
    volumes: *own-files

  rating:
    <<: *backend
    command: [services.rating]
    environment:
      <<: [*environment, *rpc, *rating-keys, *rating-database]
      ONEHALL_LOST_KEYS: ${ONEHALL_LOST_KEYS:-}
      AMQP_URI: amqp://rating:${ONEHALL_RATING_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_PLACES_FILE: ${ONEHALL_PLACES_FILE:-}
      ONEHALL_CALENDAR_FILE: ${ONEHALL_CALENDAR_FILE:-}
      ONEHALL_DUE_SOON_DAYS: ${ONEHALL_DUE_SOON_DAYS:-}
      ONEHALL_ESCALATIONS: ${ONEHALL_ESCALATIONS:-}
      ONEHALL_FIGURES_SMALLEST_COUNT: ${ONEHALL_FIGURES_SMALLEST_COUNT:-}
      ONEHALL_MESSAGE_COMPLAINT_DAYS: ${ONEHALL_MESSAGE_COMPLAINT_DAYS:-}
      ONEHALL_MESSAGE_DAYS: ${ONEHALL_MESSAGE_DAYS:-}
      ONEHALL_MESSAGE_DEPARTMENT: ${ONEHALL_MESSAGE_DEPARTMENT:-}
      ONEHALL_MESSAGE_PROLONGED_DAYS: ${ONEHALL_MESSAGE_PROLONGED_DAYS:-}
      ONEHALL_MESSAGE_SILENCE_DAYS: ${ONEHALL_MESSAGE_SILENCE_DAYS:-}
      ONEHALL_RATING_DEFAULT_DAYS: ${ONEHALL_RATING_DEFAULT_DAYS:-}
      ONEHALL_RATING_REMINDER_DAYS: ${ONEHALL_RATING_REMINDER_DAYS:-}
      ONEHALL_RECTIFICATION_VERIFY_DAYS: ${ONEHALL_RECTIFICATION_VERIFY_DAYS:-}
      ONEHALL_RECTIFICATION_ANSWER_DAYS: ${ONEHALL_RECTIFICATION_ANSWER_DAYS:-}
      ONEHALL_RECTIFICATION_SETTLE_DAYS: ${ONEHALL_RECTIFICATION_SETTLE_DAYS:-}
      ONEHALL_RECTIFICATION_REVIEW_DAYS: ${ONEHALL_RECTIFICATION_REVIEW_DAYS:-}
      ONEHALL_RECTIFICATION_SILENCE_DAYS: ${ONEHALL_RECTIFICATION_SILENCE_DAYS:-}
      ONEHALL_RECTIFICATION_WORDS: ${ONEHALL_RECTIFICATION_WORDS:-}
      ONEHALL_REVIEWING_DEPARTMENT: ${ONEHALL_REVIEWING_DEPARTMENT:-}
      ONEHALL_SECOND_REVIEWING_DEPARTMENT: ${ONEHALL_SECOND_REVIEWING_DEPARTMENT:-}
    volumes: *own-files

  gateway:
    <<: *backend
    command: [gateway]
    # the gateway decodes one picture at a time, which may need 1 GB
    mem_limit: 1536m
    healthcheck:
      <<: *process-healthcheck
      test: [CMD, python, -m, chassis.alive, "http://127.0.0.1:8000/readyz"]
    environment:
      <<: [*environment, *way-out, *rpc, *files]
      AMQP_URI: amqp://gateway:${ONEHALL_GATEWAY_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_WEBHOOK_PRIVATE_ADDRESSES: ${ONEHALL_WEBHOOK_PRIVATE_ADDRESSES:-}
      ONEHALL_WEB_CLIENT_SECRET: ${ONEHALL_WEB_CLIENT_SECRET:-}
      ONEHALL_HALL_CLIENT_SECRET: ${ONEHALL_HALL_CLIENT_SECRET:-}
      ONEHALL_APP_PAGES_CLIENT_SECRET: ${ONEHALL_APP_PAGES_CLIENT_SECRET:-}
      ONEHALL_COOKIE_KEY: ${ONEHALL_COOKIE_KEY:-}
      ONEHALL_OTHER_COOKIE_KEY: ${ONEHALL_OTHER_COOKIE_KEY:-}
      ONEHALL_CLAMD: clamav:3310
      ONEHALL_SMS_TEMPLATES: ${ONEHALL_SMS_TEMPLATES:-}
      ONEHALL_SMS_PROVIDERS: ${ONEHALL_SMS_PROVIDERS:-}
      ONEHALL_SMS_CALLBACK_SECRET: ${ONEHALL_SMS_CALLBACK_SECRET:-}
      ONEHALL_PUSH_PUBLIC_KEY: ${ONEHALL_PUSH_PUBLIC_KEY:-}
      ONEHALL_TIME_ZONE: ${ONEHALL_TIME_ZONE:-}
      ONEHALL_PLACE_NAME: ${ONEHALL_PLACE_NAME:-}
      ONEHALL_PLACE_PICTURE: ${ONEHALL_PLACE_PICTURE:-}
      ONEHALL_PHONE: ${ONEHALL_PHONE:-}
      ONEHALL_PHONE_HOURS: ${ONEHALL_PHONE_HOURS:-}
      ONEHALL_ASSISTANTS: ${ONEHALL_ASSISTANTS:-}
      ONEHALL_WECHAT_APP_ID: ${ONEHALL_WECHAT_APP_ID:-}
      ONEHALL_WECHAT_TEMPLATE: ${ONEHALL_WECHAT_TEMPLATE:-}
      ONEHALL_WECHAT_TOKEN: ${ONEHALL_WECHAT_TOKEN:-}
      ONEHALL_WECHAT_AES_KEY: ${ONEHALL_WECHAT_AES_KEY:-}
      AUTHLIB_INSECURE_TRANSPORT: ${AUTHLIB_INSECURE_TRANSPORT:-}
      # the networks of the proxy that ends TLS
      ONEHALL_TRUSTED_PROXIES: ${ONEHALL_TRUSTED_PROXIES:-}
      ONEHALL_IDENTITY_URL: http://identity:8001
      ONEHALL_CASES_URL: http://cases:8001
      ONEHALL_NOTIFY_URL: http://notify:8001
      ONEHALL_RATING_URL: http://rating:8001
      ONEHALL_UPSTREAMS_URL: http://logout-identity:8001
      ONEHALL_PROMETHEUS_URL: http://prometheus:9090
      # the Platform page expects `seals-cases` then. The URL itself may contain a password
      ONEHALL_HAS_SEALS: ${ONEHALL_SEAL_URL:+true}
      # deploy/compose/departments.yml sets it
      ONEHALL_DEPARTMENTS_BROKER_URL: ""
    volumes: ["files:/files", "./deploy/compose/own:/etc/onehall:ro"]
    networks: [inside, outside]
    # reachable from this machine only, where a proxy ends TLS
    ports: ["127.0.0.1:${ONEHALL_PORT:-8000}:8000"]

  clamav:
    # clamav/clamav exists only for amd64
    image: clamav/clamav-debian:1.4
    environment:
      # Report files that exceed these limits. Otherwise clamd would skip a part of such a file and call the file clean.
      # The gateway accepts files that unpack to 200 MB. For a file in an archive only the second limit is reported, so
      # it must not be larger than the first
      CLAMD_CONF_AlertExceedsMax: "yes"
      CLAMD_CONF_MaxFileSize: 400M
      CLAMD_CONF_MaxScanSize: 400M
    # After its start the image only runs `tail`, so the container would outlive clamd. The check then ends it, and it is
    # restarted. `init` passes the signal on
    init: true
    healthcheck:
      test:
        - CMD-SHELL
        - |
          clamdcheck.sh && exit
          if grep -qs '(tail)' /proc/[0-9]*/stat && ! grep -qs '(clamd) [^Z]' /proc/[0-9]*/stat; then kill 1; fi
          exit 1
      interval: 30s
      timeout: 30s
      retries: 3
      start_period: 6m
    volumes: ["signatures:/var/lib/clamav"]
    # outside: the source of its signatures
    networks: [inside, outside]
    restart: unless-stopped
    mem_limit: 4g
    logging: *logging

  # The operators' command line: docker compose run --rm onehall client add --help
  onehall:
    <<: *process
    profiles: [operate]
    entrypoint: [onehall]
    environment:
      <<:
        - *environment
        - *way-out
        - *files
        - *cookie-keys
        - *cases-keys
        - *rating-keys
        - *webhook-keys
        - *identity-database
        - *cases-database
        - *notify-database
        - *rating-database
      AMQP_URI: amqp://operator:${ONEHALL_OPERATOR_BROKER_PASSWORD:-}@rabbitmq:5672/
      ONEHALL_NOTIFY_CLIENT_SECRET: ${ONEHALL_NOTIFY_CLIENT_SECRET:-}
      ONEHALL_WEB_CLIENT_SECRET: ${ONEHALL_WEB_CLIENT_SECRET:-}
      ONEHALL_HALL_CLIENT_SECRET: ${ONEHALL_HALL_CLIENT_SECRET:-}
      ONEHALL_APP_PAGES_CLIENT_SECRET: ${ONEHALL_APP_PAGES_CLIENT_SECRET:-}
      ONEHALL_EVIDENCE_SECRETS: ${ONEHALL_EVIDENCE_SECRETS:-}
      ONEHALL_SEAL_URL: ${ONEHALL_SEAL_URL:-}
      # `upgrade` does without these keys
      ONEHALL_LOST_KEYS: ${ONEHALL_LOST_KEYS:-}
      # `doctor` says whether alerts reach somebody
      ONEHALL_ALERTS_TO: ${ONEHALL_ALERTS_TO:-}
      ONEHALL_ALERTS_URL: ${ONEHALL_ALERTS_URL:-}
      # and whether the WeChat login belongs to the account that sends notifications
      ONEHALL_WECHAT_APP_ID: ${ONEHALL_WECHAT_APP_ID:-}
      # `upgrade` checks that the gateway will start
      ONEHALL_WECHAT_TOKEN: ${ONEHALL_WECHAT_TOKEN:-}
      ONEHALL_WECHAT_AES_KEY: ${ONEHALL_WECHAT_AES_KEY:-}
      # invitations say when they expire
      ONEHALL_TIME_ZONE: ${ONEHALL_TIME_ZONE:-}
      # `city` reads the directory that is in force
      ONEHALL_PLACES_FILE: ${ONEHALL_PLACES_FILE:-}
      ONEHALL_MESSAGE_DEPARTMENT: ${ONEHALL_MESSAGE_DEPARTMENT:-}
      # `case take-over` counts time limits
      ONEHALL_CALENDAR_FILE: ${ONEHALL_CALENDAR_FILE:-}
      ONEHALL_DUE_SOON_DAYS: ${ONEHALL_DUE_SOON_DAYS:-}
      ONEHALL_ANSWER_DAYS: ${ONEHALL_ANSWER_DAYS:-}
      ONEHALL_ESCALATIONS: ${ONEHALL_ESCALATIONS:-}
    # `key reseal` encrypts the stored files
    volumes: ["files:/files", "./deploy/compose/own:/etc/onehall:ro"]
    # outside: `registry check` asks a register of evidence
    networks: [inside, outside]
    depends_on:
      migrate: { condition: service_completed_successfully }
    restart: "no"

  mail-sink:
    <<: *process
    profiles: [trial]
    command: [aiosmtpd, --nosetuid, --listen, "0.0.0.0:8025", --class, aiosmtpd.handlers.Mailbox, /tmp/mail]

  prometheus:
    image: prom/prometheus:v3.13.5
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=30d
      - --web.external-url=http://127.0.0.1:9090
    volumes:
      - ./deploy/prometheus:/etc/prometheus:ro
      - metrics:/prometheus
    networks: [inside, outside]
    ports: ["127.0.0.1:9090:9090"]
    healthcheck:
      <<: *healthcheck-times
      # BusyBox's wget obeys the proxy that Docker's settings give to every container, and ignores `no_proxy`
      test: [CMD, wget, -q, -Y, "off", --spider, "http://127.0.0.1:9090/-/ready"]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    mem_limit: 512m
    logging: *logging

  alertmanager:
    image: prom/alertmanager:v0.33.1
    entrypoint: [sh, /etc/prometheus/alertmanager.sh, alertmanager, /alertmanager]
    # there is only one Alertmanager, so it needs no port for others
    command: ["--cluster.listen-address=", "--web.external-url=http://127.0.0.1:9093"]
    environment:
      <<: *way-out
      ONEHALL_ALERTS_TO: ${ONEHALL_ALERTS_TO:-}
      ONEHALL_ALERTS_URL: ${ONEHALL_ALERTS_URL:-}
      ONEHALL_ALERTS_HEARTBEAT_URL: ${ONEHALL_ALERTS_HEARTBEAT_URL:-}
      ONEHALL_SMTP_HOST: ${ONEHALL_SMTP_HOST:-}
      ONEHALL_SMTP_PORT: ${ONEHALL_SMTP_PORT:-}
      ONEHALL_SMTP_STARTTLS: ${ONEHALL_SMTP_STARTTLS:-}
      ONEHALL_SMTP_TLS: ${ONEHALL_SMTP_TLS:-}
      ONEHALL_SMTP_USER: ${ONEHALL_SMTP_USER:-}
      ONEHALL_SMTP_PASSWORD: ${ONEHALL_SMTP_PASSWORD:-}
      ONEHALL_MAIL_FROM: ${ONEHALL_MAIL_FROM:-}
    volumes:
      - ./deploy/compose/own:/etc/onehall:ro
      - ./deploy/prometheus:/etc/prometheus:ro
      - alerts:/alertmanager
    networks: [inside, outside]
    ports: ["127.0.0.1:9093:9093"]
    healthcheck:
      <<: *healthcheck-times
      test: [CMD, wget, -q, -Y, "off", --spider, "http://127.0.0.1:9093/-/ready"]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    mem_limit: 128m
    logging: *logging

  # Like Prometheus, it can be read by everybody who reaches its port, but nobody can change anything
  grafana:
    image: grafana/grafana:13.2.3
    profiles: [dashboard]
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/onehall.json
      # it cannot reach the internet
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
      # it calls only Prometheus, which Docker's own proxy cannot reach
      NO_PROXY: "*"
      no_proxy: "*"
    volumes:
      - ./deploy/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/grafana/dashboards:/etc/grafana/dashboards:ro
      - dashboard:/var/lib/grafana
    networks: [inside, outside]
    ports: ["127.0.0.1:3000:3000"]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    mem_limit: 512m
    logging: *logging

networks:
  # This network does not reach the internet. It is for the broker, the databases and everything else that needs no
  # internet
  inside:
    internal: true
  # A proxy on this machine connects to the gateway from the first address of this network
  outside:
    ipam:
      config:
        # Docker refuses an empty subnet. But it ignores one of IPv6 in a network without IPv6, and then chooses a free one
        - subnet: ${ONEHALL_SUBNET:-fd6f:6e65:6861::/64}

volumes:
  broker:
  database:
  files:
  signatures:
  metrics:
  alerts:
  dashboard:
