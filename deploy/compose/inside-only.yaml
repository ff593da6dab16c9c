# upgrade.sh adds this file until the backup is made. The running release may define the network `outside` differently,
# and Compose would then try to replace that network under its containers.
services:
  onehall: { networks: !override [inside] }
  gateway: { networks: !override [inside] }
  # departments.yml, or a file of your own, puts the servers there, too
  rabbitmq: { networks: !override [inside] }
  postgres: { networks: !override [inside] }
