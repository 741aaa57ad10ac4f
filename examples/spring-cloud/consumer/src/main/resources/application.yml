spring:
  application:
    name: consumer
  cloud:
    nacos:
      server-addr: ${NACOS_ADDRESS:127.0.0.1:8848}
      username: ${NACOS_USERNAME:}
      password: ${NACOS_PASSWORD:}
    loadbalancer:
      cache:
        enabled: false # the cache would keep a stopped provider for up to 35 seconds

server:
  port: 0 # any free one
