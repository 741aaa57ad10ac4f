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
