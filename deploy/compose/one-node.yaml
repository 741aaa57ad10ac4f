# One node, with its data in a volume. Build the image first; see docs/containers.md.
#   docker compose -f deploy/compose/one-node.yaml up -d
name: pharos

services:
  pharos:
    image: pharos:0.8.0
    pull_policy: never # an image of this name in a registry is somebody else's
    environment:
      MODE: standalone
    # For this machine only, because clients need no login until NACOS_AUTH_ENABLE is true.
    ports:
      - 127.0.0.1:8848:8848
      - 127.0.0.1:9848:9848
    volumes:
      - data:/home/nacos/data
    mem_limit: 1g
    stop_grace_period: 15s
    restart: unless-stopped

volumes:
  data:
