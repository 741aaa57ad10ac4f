responses:
  GET /webhook: Webhook[]
  POST /webhook: boolean
  PUT /webhook: boolean
  DELETE /webhook: boolean
  POST /webhook/test: WebhookTest
schemas:
  Webhook:
    name: string
    origin: string -- The URL up to its port. The rest is not shown, because it may contain a token.
    format: enum(json, dingtalk, feishu, wecom, slack)
    signed: boolean -- Whether the webhook has a secret.
    events: enum(config, request, service, finding)[]
    namespaces: string[] -- Empty for all namespaces.
    language: enum(en, zh)
    lastSuccessAt: TimeOrNever
    lastFailureAt: TimeOrNever
    lastFailure: string
    lastFailureZh?: string
    failures: integer -- The number of attempts that have failed since the last success.
    waiting: integer -- The number of events that are not delivered yet.
    dropped: integer -- The number of events that were given up.
  WebhookTest:
    delivered: boolean
    failure: string -- Empty if the message was delivered.
    failureZh?: string
