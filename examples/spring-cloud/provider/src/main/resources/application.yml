spring:
  application:
    name: provider
  config:
    import: optional:nacos:provider.properties
  cloud:
    nacos:
      server-addr: ${NACOS_ADDRESS:127.0.0.1:8848}
      username: ${NACOS_USERNAME:}
      password: ${NACOS_PASSWORD:}
      discovery:
        graceful-shutdown-wait-time: 10000 # answers for 10 seconds after it has deregistered

server:
  port: 0 # any free one; consumers get it from the registry
  shutdown: graceful # finishes the running requests
