# The ports that have no setting, so that the test can run beside an installation
services:
  rabbitmq:
    ports: !override ["127.0.0.1::5671"]
  prometheus:
    ports: !override ["127.0.0.1::9090"]
  alertmanager:
    ports: !override ["127.0.0.1::9093"]
