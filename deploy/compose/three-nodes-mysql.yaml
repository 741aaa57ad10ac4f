# Three nodes on the ports 8850 to 8852, with configurations in MySQL. Build the image first, and put
# CLUSTER_SECRET and MYSQL_PASSWORD into the file .env beside this one; see docs/containers.md.
#   docker compose -f deploy/compose/three-nodes-mysql.yaml up -d
name: pharos-cluster

x-node: &node
  image: pharos:0.8.0
  pull_policy: never # an image of this name in a registry is somebody else's
  depends_on:
    mysql:
      condition: service_healthy
  mem_limit: 1g
  stop_grace_period: 15s
  restart: unless-stopped

x-settings: &settings
  MODE: cluster
  NACOS_SERVERS: pharos1:8848 pharos2:8848 pharos3:8848
  PHAROS_CLUSTER_SECRET: ${CLUSTER_SECRET:?put a long random word into deploy/compose/.env}
  MYSQL_SERVICE_HOST: mysql
  MYSQL_SERVICE_DB_NAME: nacos
  MYSQL_SERVICE_USER: nacos
  MYSQL_SERVICE_PASSWORD: ${MYSQL_PASSWORD:?put a long random word into deploy/compose/.env}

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

  mysql:
    image: mysql:8.4
    environment:
      MYSQL_DATABASE: nacos
      MYSQL_USER: nacos
      MYSQL_PASSWORD: ${MYSQL_PASSWORD:?put a long random word into deploy/compose/.env}
      MYSQL_RANDOM_ROOT_PASSWORD: "yes"
    volumes:
      - mysql:/var/lib/mysql
      - ../../conf/mysql-schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro
    healthcheck:
      # Over TCP, because the server that loads the schema listens only on its socket.
      test: [CMD, mysqladmin, ping, --host=127.0.0.1, --silent]
      interval: 5s
      start_period: 3m
    restart: unless-stopped

volumes:
  data1:
  data2:
  data3:
  mysql:
