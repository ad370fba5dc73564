# The servers of the tests in Docker, for machines without apt. tests/SERVERS.md says how to use them.
services:
  postgres:
    image: postgres:17
    command: ["-cwal_level=logical", "-cmax_connections=250", "-cfsync=off"]
    environment:
      POSTGRES_HOST_AUTH_METHOD: trust
    ports: ["127.0.0.1:15432:5432"]
  mysql:
    image: mariadb:10.11
    command: ["--max-connections=1000", "--default-time-zone=+05:30", "--max-recursive-iterations=1000000"]
    environment:
      MARIADB_ALLOW_EMPTY_ROOT_PASSWORD: "1"
    ports: ["127.0.0.1:13306:3306"]
  nats:
    image: nats:2
    command: ["-js", "-sd", "/data"]
    ports: ["127.0.0.1:14222:4222"]
  rabbitmq:
    image: rabbitmq:3
    ports: ["127.0.0.1:15672:5672"]
  redis:
    image: redis:7
    command: ["redis-server", "--appendonly", "yes", "--appendfsync", "always", "--save", ""]
    ports: ["127.0.0.1:16379:6379"]
  kafka:
    image: apache/kafka:4.1.2
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://127.0.0.1:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
    ports: ["127.0.0.1:19092:9092"]
