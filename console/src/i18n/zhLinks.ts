const DIRECTIONS: Record<string, string> = {
  BOTH: '双向复制',
  FROM: '从对端复制',
  TO: '复制到对端',
  NONE: '不复制',
};

const SAVED =
  /^(add|change)-link name=(\S+) to=(\S+)(?: login=(.+?))? instances=(\w+) configurations=(\w+)(?: namespaces=\[(.*?)\])?(?: services=\[(.*?)\])?( fallback=true)?(?: local-user=(.+?))?( send-secrets=true)?$/;

/** Translates the audit line of an added or changed link, which has several optional parts. */
export function savedLinkInChinese(text: string): string | undefined {
  const match = SAVED.exec(text);
  if (!match) return undefined;
  const [, verb, name = '', to, login, instances = '', configs = '', ...optional] = match;
  const [namespaces, services, fallback, localUser, sendsSecrets] = optional;
  const parts = [
    to,
    login && `对端用户 ${login}`,
    `实例${DIRECTIONS[instances] ?? instances}`,
    `配置${DIRECTIONS[configs] ?? configs}`,
    namespaces && `命名空间 ${namespaces}`,
    services && `服务 ${services}`,
    fallback && '副本仅作后备',
    localUser && `本集群用户 ${localUser}`,
    sendsSecrets && '发送加密存储的配置',
  ];
  return `${verb === 'add' ? '添加' : '修改'}链接 ${name}：${parts.filter(Boolean).join('，')}`;
}

/** Audit lines and refusals of links. */
export const LINK_SENTENCES: [RegExp, string][] = [
  [/^remove-link name=(\S+)$/, '移除链接 $1'],
  [/^overwrite-through-link name=(\S+) count=1 first=(.+)$/, '通过链接 $1 覆盖配置 $2'],
  [/^overwrite-through-link name=(\S+) count=(\d+) first=(.+)$/, '通过链接 $1 覆盖 $3 等 $2 个配置'],
  [/^link (\S+): it exists already.*$/, '链接 $1 已存在'],
  [/^link (\S+) not found$/, '链接 $1 不存在'],
  [/^links: \d+ \(expected: at most (\d+)\)$/, '最多只能有 $1 个链接'],
  [
    /^link \S+: the link (\S+) already copies these namespaces at this address$/,
    '链接 $1 已在复制该地址上的这些命名空间',
  ],
  [
    /^(?:name|site): (.+) \(expected: up to 32 ASCII letters, digits, dots, hyphens and underscores\)$/,
    '名称 $1 无效：最多 32 个字符，只能包含英文字母、数字、点、连字符和下划线',
  ],
  [
    /^to: (.+) \(expected: HOST:PORT, or a URL such as .+\)$/,
    '地址 $1 无效：应为 HOST:PORT 或 https://HOST:PORT/nacos 这样的 URL，且不含登录信息',
  ],
  [/^password: .+ a password together with a user.+$/, '用户和密码须同时填写，或同时留空'],
  [/^localUser: (.+) \(expected: a user of this cluster\)$/, '本集群没有用户 $1'],
  [/^trust: a text without a valid certificate.+$/, '没有找到有效的 PEM 格式证书'],
  [/^the node that runs the link has not answered.*$/, '运行该链接的节点没有响应，请稍后重试'],
  [/^the node (\S+) has not started the link yet.*$/, '节点 $1 尚未启动该链接，请稍后重试'],
  [/^(Pharos|Nacos|r-nacos)(.*) at (https?:\S+)$/, '$1$2（$3）'],
];

/** Reasons why the other side cannot be used. The server joins one reason for each address. */
export const LINK_PHRASES: [RegExp, string][] = [
  [/^link (\S+): the other side cannot be used: /, '链接 $1 无法使用对端：'],
  [/the connection was refused/g, '连接被拒绝'],
  [/the connection has failed/g, '连接失败'],
  [/the server has not answered in time/g, '服务器未及时响应'],
  [/the server is not available/g, '服务器不可用'],
  [/the server refuses the login of (\S+)/g, '服务器拒绝了用户 $1 的登录'],
  [/this address belongs to this cluster, not to another server/g, '该地址属于本集群，而不是另一台服务器'],
  [
    /the address (\S+) is not in pharos\.registry\.allowed-networks/g,
    '地址 $1 不在 pharos.registry.allowed-networks 允许的网段内',
  ],
  [
    /no Nacos, r-nacos or Pharos answers at this address\. Check the port and the context path, which is \/nacos by default/g,
    '该地址上没有 Nacos、r-nacos 或 Pharos 响应。请检查端口和上下文路径（默认为 /nacos）',
  ],
  [
    /gRPC does not work at port (\S+) \((.*?)\)\. Open that port, or see the options --grpc-offset, --grpc-tls and --protocol/g,
    '端口 $1 上的 gRPC 不可用（$2）。请开放该端口，或检查选项 --grpc-offset、--grpc-tls 和 --protocol',
  ],
  [
    /TLS has failed \((.*?)\)\. Check that the server uses TLS, and give its certificate authority with --trust/g,
    'TLS 失败（$1）。请确认服务器使用 TLS，并通过 --trust 提供其 CA 证书',
  ],
  [/the link has no password, because backups leave it out.*/, '备份不包含密码，因此链接没有密码。请编辑链接并重新输入密码'],
];
