# Lets programs of departments connect to the broker: AMQP over TLS at port 5671 of this machine, with your certificate.
# How to add it: docs/operate/install/compose.md, "Open the broker to departments".

services:
  rabbitmq:
    volumes:
      - ./deploy/compose/rabbitmq/departments.conf:/etc/rabbitmq/conf.d/60-departments.conf:ro
      - ./deploy/compose/own:/etc/onehall:ro
    # Docker publishes no port of a service that is only on closed networks
    networks: [inside, outside]
    ports: ["5671:5671"]

  # These two tell when the certificate ends. Our own processes never see it, because they use the closed network
  gateway: &watching
    environment:
      ONEHALL_DEPARTMENTS_BROKER_URL: amqps://rabbitmq:5671
  onehall: *watching
