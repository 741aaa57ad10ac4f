# Three nodes on the ports 8850 to 8852, with configurations in PostgreSQL. Build the image first, and put
# CLUSTER_SECRET and POSTGRES_PASSWORD into the file .env beside this one; see docs/containers.md.
#   docker compose -f deploy/compose/three-nodes-postgresql.yaml up -d
name: pharos-postgresql

x-node: &node
  image: pharos:0.8.0
  pull_policy: never # an image of this name in a registry is somebody else's
  depends_on:
    postgresql:
      condition: service_healthy
  mem_limit: 1g
  stop_grace_period: 15s
  restart: unless-stopped

x-settings: &settings
  MODE: cluster
  NACOS_SERVERS: pharos1:8848 pharos2:8848 pharos3:8848
  PHAROS_CLUSTER_SECRET: ${CLUSTER_SECRET:?put a long random word into deploy/compose/.env}
  SPRING_SQL_INIT_PLATFORM: postgresql
  DB_URL_0: jdbc:postgresql://postgresql:5432/nacos
  DB_USER: nacos
  DB_PASSWORD: ${POSTGRES_PASSWORD:?put a long random word into deploy/compose/.env}

# The ports are for this machine only, because clients need no login until NACOS_AUTH_ENABLE is true.
services:
  pharos1:
    <<: *node
    environment:
      <<: *settings
      NACOS_SERVER_IP: pharos1
    ports:
      - 127.0.0.1:8850:8848
      - 127.0.0.1:9850:9848
    volumes:
      - data1:/home/nacos/data

  pharos2:
    <<: *node
    environment:
      <<: *settings
      NACOS_SERVER_IP: pharos2
    ports:
      - 127.0.0.1:8851:8848
      - 127.0.0.1:9851:9848
    volumes:
      - data2:/home/nacos/data

  pharos3:
    <<: *node
    environment:
      <<: *settings
      NACOS_SERVER_IP: pharos3
    ports:
      - 127.0.0.1:8852:8848
      - 127.0.0.1:9852:9848
    volumes:
      - data3:/home/nacos/data

  postgresql:
    image: postgres:18
    environment:
      POSTGRES_DB: nacos
      POSTGRES_USER: nacos
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?put a long random word into deploy/compose/.env}
    volumes:
      - postgresql:/var/lib/postgresql
      - ../../conf/postgresql-schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro
    healthcheck:
      # Over TCP, because the server that loads the schema listens only on its socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=nacos, --quiet]
      interval: 5s
      start_period: 3m
    restart: unless-stopped

volumes:
  data1:
  data2:
  data3:
  postgresql:
