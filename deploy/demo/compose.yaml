# The demo, with its accounts and its tour, at http://127.0.0.1:8800/tour:
#
#   docker compose -f deploy/demo/compose.yaml up
#
# Everybody knows its passwords, so it shares no name, volume or port with an installation (docker-compose.yml).
name: onehall-demo

services:
  demo:
    # It names no image, so Compose never asks a registry for one
    build:
      context: ../..
      dockerfile: deploy/demo/Dockerfile
      # package mirrors, from your shell if they are set there
      args: [PIP_INDEX_URL, PIP_TRUSTED_HOST, NPM_CONFIG_REGISTRY, APT_MIRROR]
    environment:
      ONEHALL_PORT: "8800"
      # the language of the sample data, at the first start
      LANG: ${LANG:-C.UTF-8}
      # the tour and `onehall doctor` show their commands with this
      ONEHALL_DEMO_COMMAND_PREFIX: docker compose -f deploy/demo/compose.yaml exec -T demo
      # what `onehall env` prints, for `onehall-subscribe` and the other clients in the container
      ONEHALL_ISSUER: http://127.0.0.1:8800
      ONEHALL_AMQP_URI: amqp://127.0.0.1:8937/%2F
      ONEHALL_CLIENT_ID: dept-civil-affairs
      ONEHALL_CLIENT_SECRET: onehall-demo-secret
      # Docker passes its proxy setting to containers, but all that the demo talks to is in this one
      NO_PROXY: &direct 127.0.0.1,localhost
      no_proxy: *direct
    # They follow from ONEHALL_PORT. Each is the same on both sides, so that one URL works for your browser and for the demo
    ports:
      - 127.0.0.1:8800:8800 # pages and API
      - 127.0.0.1:8937:8937 # broker
      - 127.0.0.1:11129:11129 # external logins
      - 127.0.0.1:11266:11266 # library
      - 127.0.0.1:11403:11403 # sent messages
    volumes: [demo-data:/data]
    healthcheck:
      test: [CMD-SHELL, "test -e /data/ready && curl -fsS http://127.0.0.1:$$ONEHALL_PORT/healthz"]
      interval: 5s
      timeout: 20s
      start_period: 15m
    init: true
    # the broker and the database must not be killed while they save their data
    stop_grace_period: 3m
    # Erlang reserves memory for as many files as it may open, and some engines allow a billion
    ulimits: {nofile: 8192}
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

volumes:
  demo-data:
