dubbo:
  application:
    name: dubbo-provider
    qos-enable: false # both applications would open the same port
    shutwait: 10000 # answers for up to 10 seconds after it has deregistered
  registry:
    address: nacos://${NACOS_ADDRESS:127.0.0.1:8848}
    username: ${NACOS_USERNAME:}
    password: ${NACOS_PASSWORD:}
  protocol:
    name: tri
    port: -1 # the first free one; consumers get it from the registry
