import { LINK_SENTENCES, savedLinkInChinese } from './zhLinks';

/**
 * The texts for which the server sends no Chinese, mostly because it has stored them in English.
 * Each pattern matches a whole text, and `$1` stands for what the first `(…)` has matched.
 */
const SENTENCES: [RegExp, string][] = [
  // The audit trail. Names follow the verb, and must stay as they are.
  [/^create config=(\S+) gray=(.+)$/, '创建配置 $1 的灰度版本 $2'],
  [/^change config=(\S+) gray=(.+)$/, '修改配置 $1 的灰度版本 $2'],
  [/^remove config=(\S+) gray=(.+)$/, '停止配置 $1 的灰度版本 $2'],
  [/^create config=(.+)$/, '创建配置 $1'],
  [/^change config=(.+)$/, '修改配置 $1'],
  [/^remove config=(.+)$/, '删除配置 $1'],
  [/^create API token (\S+) with roles (.+)$/, '创建 API 令牌 $1，角色为 $2'],
  [/^revoke API token (.+)$/, '吊销 API 令牌 $1'],
  [/^clear the login report$/, '清空鉴权报告'],
  [/^no login, or a wrong password$/, '未登录，或密码错误'],
  [/^create user (.+)$/, '创建用户 $1'],
  [/^remove user (.+)$/, '删除用户 $1'],
  [/^change the password of user (.+)$/, '修改用户 $1 的密码'],
  [/^create the first administrator (.+)$/, '创建首个管理员 $1'],
  [/^grant role (.+) to user (.+)$/, '为用户 $2 绑定角色 $1'],
  [/^revoke role (.+) from user (.+)$/, '撤销用户 $2 的角色 $1'],
  [/^remove role (.+)$/, '删除角色 $1'],
  [/^allow role (.+) (r|w|rw) on (.+)$/, '授予角色 $1 对 $3 的 $2 权限'],
  [/^no longer allow role (.+) (r|w|rw) on (.+)$/, '撤销角色 $1 对 $3 的 $2 权限'],
  [/^generate the key that signs tokens$/, '生成令牌签名密钥'],
  [/^create-namespace id=(\S+) name=(.*)$/, '创建命名空间 $2（$1）'],
  [/^update-namespace id=(\S+) name=(.*)$/, '修改命名空间 $2（$1）'],
  [/^remove-namespace id=(.+)$/, '删除命名空间 $1'],
  [/^create-service service=(.+)$/, '创建服务 $1'],
  [/^update-service service=(.+)$/, '修改服务 $1'],
  [/^remove-service service=(.+)$/, '删除服务 $1'],
  // Stored audit entries may have the second word.
  [/^update-(?:cluster|pool) service=(.+) (?:cluster|pool)=(.+)$/, '修改服务 $1 的集群 $2'],
  [/^remove-override service=(.+) instance=(.+)$/, '清除服务 $1 的实例 $2 的手动设置'],
  [/^(?:override|amend) service=(.+) instance=(.+) enabled=false$/, '下线服务 $1 的实例 $2'],
  [/^(?:override|amend) service=(.+) instance=(.+) enabled=true$/, '上线服务 $1 的实例 $2'],
  [
    /^override service=(.+) instance=(.+) enabled=false weight=(\S+)$/,
    '下线服务 $1 的实例 $2，权重设为 $3',
  ],
  [
    /^override service=(.+) instance=(.+) enabled=true weight=(\S+)$/,
    '上线服务 $1 的实例 $2，权重设为 $3',
  ],
  [/^override service=(.+) instance=(.+) weight=(\S+)$/, '将服务 $1 的实例 $2 的权重设为 $3'],
  [/^forget-overrides service=(.+) instances=(\d+)$/, '清除服务 $1 的 $2 个实例的手动设置'],
  [/^(?:override|amend) service=(.+) instance=(.+)$/, '修改服务 $1 的实例 $2'],
  [
    /^merge-metadata service=(.+) instance=(.+) keys=(\d+)$/,
    '为服务 $1 的实例 $2 设置 $3 项元数据',
  ],
  [/^drop-metadata service=(.+) instance=(.+) keys=(\d+)$/, '删除服务 $1 的实例 $2 的 $3 项元数据'],
  [
    /^set-switch (.+) \(this setting has no effect in Pharos\)$/,
    '修改注册中心设置 $1（该设置在 Pharos 中不起作用）',
  ],
  [/^set-switch (.+)$/, '修改注册中心设置 $1'],
  [/^limit-capacity GROUP=$/, '设置整个集群的容量'],
  [/^limit-capacity GROUP=(.+)$/, '设置分组 $1 的容量'],
  [/^limit-capacity NAMESPACE=(.*)$/, '设置命名空间 $1 的容量'],
  [/^start-encryption key=(.+)$/, '开启配置加密，密钥为 $1'],
  [/^stop-encryption$/, '关闭配置加密'],
  [/^check-syntax namespace=(.*) on$/, '开启命名空间 $1 的语法检查'],
  [/^check-syntax namespace=(.*) off$/, '关闭命名空间 $1 的语法检查'],
  [/^purge-history$/, '清理历史版本'],
  [/^create-request rolls-back=(\d+) configs=(.+)$/, '提交用于回滚变更单 #$1 的变更单：$2'],
  [/^create-request configs=(.+)$/, '提交变更单：$1'],
  [/^revise request=(\d+) configs=(.+)$/, '修改变更单 #$1：$2'],
  [/^approve request=(\d+) revision=(\d+)$/, '批准变更单 #$1 的修订版 $2'],
  [/^reject request=(\d+)$/, '驳回变更单 #$1'],
  [/^withdraw request=(\d+)$/, '撤回变更单 #$1'],
  [/^publish request=(\d+) rolls-back=(\d+) configs=(.+)$/, '发布变更单 #$1，回滚变更单 #$2：$3'],
  [/^publish request=(\d+) configs=(.+)$/, '发布变更单 #$1：$2'],
  [/^protect-namespace id=(\S+) exempt=\[\]$/, '保护命名空间 $1，无豁免角色'],
  [/^protect-namespace id=(\S+) exempt=\[(.+)\]$/, '保护命名空间 $1，豁免角色：$2'],
  [/^unprotect-namespace id=(.+)$/, '取消对命名空间 $1 的保护'],
  [/^gray-release request=(\d+) to=(.+)$/, '灰度发布变更单 #$1，范围：$2'],
  [
    /^add-webhook name=(\S+) to=(\S+) format=(\w+) events=\[(.*)\] namespaces=\[(.+)\]$/,
    '添加 Webhook $1：$2，格式 $3，事件 $4，命名空间 $5',
  ],
  [
    /^add-webhook name=(\S+) to=(\S+) format=(\w+) events=\[(.*)\]$/,
    '添加 Webhook $1：$2，格式 $3，事件 $4',
  ],
  [
    /^change-webhook name=(\S+) to=(\S+) format=(\w+) events=\[(.*)\] namespaces=\[(.+)\]$/,
    '修改 Webhook $1：$2，格式 $3，事件 $4，命名空间 $5',
  ],
  [
    /^change-webhook name=(\S+) to=(\S+) format=(\w+) events=\[(.*)\]$/,
    '修改 Webhook $1：$2，格式 $3，事件 $4',
  ],
  [/^remove-webhook name=(.+)$/, '删除 Webhook $1'],
  [/^test-webhook name=(.+)$/, '测试 Webhook $1'],
  ...LINK_SENTENCES,
  // Why a delivery to a webhook has failed.
  [
    /^(\S+) is outside pharos\.webhooks\.allowed-networks.*$/,
    '$1 不在 pharos.webhooks.allowed-networks 允许的网段内',
  ],
  [/^status (\d+)$/, 'HTTP 状态码 $1'],
  [/^status (\d+); redirects are not followed$/, 'HTTP 状态码 $1；不会跟随重定向'],
  [/^status (\d+): the answer has no (\w+); .+$/, 'HTTP 状态码 $1：响应中没有 $2，格式是否选对了？'],
  [/^status (\d+): (.+)$/, 'HTTP 状态码 $1：$2'],
  [/^(?:err)?code (-?\d+): (.*)$/, '错误码 $1：$2'],
  [/^the answer has no (\w+); check that the format of the webhook .+$/, '响应中没有 $1，格式是否选对了？'],
  [/^the answer is not HTTP$/, '响应不是 HTTP'],
  [/^the answer has an invalid length$/, '响应的长度无效'],
  [/^the answer has a line that is too long$/, '响应中有一行过长'],
  [/^the connection was closed before the answer was complete$/, '响应尚未完整，连接已关闭'],
  [/^the name (\S+) cannot be resolved$/, '无法解析主机名 $1'],
  [/^no answer within (\d+) s$/, '$1 秒内没有响应'],
  // Why a request was not published. Its events store these texts.
  [
    /^conflict, so nothing was published; (?:changed since it|these configurations have changed since the request) was saved: (.+)\. Its author has to revise it$/,
    '存在冲突，未发布任何配置；以下配置在保存后已被修改：$1。需要作者修订该变更单',
  ],
  [
    /^conflict, so nothing was published; (?:changed since it|these configurations have changed since the request) was saved: (.+)$/,
    '存在冲突，未发布任何配置；以下配置在保存后已被修改：$1',
  ],
  [
    /^conflict, so nothing was rolled back; these configurations have changed since the request was published: (.+)$/,
    '存在冲突，未回滚任何配置；以下配置在发布后已被修改：$1',
  ],
  [/^the publication was interrupted, and nothing was published$/, '发布被中断，未发布任何配置'],
  [/^no permission to change (\S+)$/, '没有修改 $1 的权限'],
  [/^no outcome within (\d+) ms; the request may still have succeeded$/, '$1 毫秒内未得到结果，修改可能已生效'],
  [/^.+ is full \(\d+ waiting\); try again in a moment$/, '服务器繁忙，请稍后重试'],
  [/^configuration (.+): md5 is .+$/, '配置 $1 已被他人修改'],
  // The login report, and refusals that have no code.
  [/^.*\blog in (again|first)$/, '登录已失效，请重新登录'],
  [/^unknown user or wrong password$/, '用户名或密码错误'],
  [/^Old password is invalid$/, '当前密码不正确'],
  [/^too many failed logins; try again in (\d+) ms$/, '登录失败次数过多，请在 $1 毫秒后重试'],
  [/^namespace (.+) exists already$/, '命名空间 $1 已存在'],
  [/^history row (.+) not found$/, '历史版本 $1 不存在'],
  [/^.*another import is in progress.*$/, '此节点正在进行另一个导入，请待其结束后重试'],
  [/^Imported file data is empty$/, '文件中没有配置'],
  [/^namespace not exist$/, '命名空间不存在'],
  [/^the server failed; its log says why$/, '服务器出错，原因见其日志'],
  // The console writes this reason itself when it stops cloning.
  [/^the import stopped before it reached this configuration$/, '导入在处理到该配置之前已终止'],
];

/** All patterns, so that a test can check that the server still uses their words. */
export const PATTERNS = SENTENCES.map(([pattern]) => pattern);

function translate(text: string): string | undefined {
  const [, request, reason] = /^change request (\d+): (.+)$/.exec(text) ?? [];
  const chinese = reason && translate(reason);
  if (request && chinese) return `变更单 #${request}：${chinese}`;
  const sentence = SENTENCES.find(([pattern]) => pattern.test(text));
  if (!sentence) return savedLinkInChinese(text);
  return text
    .replace(...sentence)
    .replace(/ and (\d+) more(?=$|。)/, ' 以及另外 $1 个')
    .replace(/的实例 (\d+) of them ?/, '的 $1 个实例');
}

/** Translates a whole text of the server. An unknown text is returned unchanged. */
export const serverInChinese = (text: string): string => translate(text) ?? text;

/** Translates the names that stand for a caller without an account. */
export function userInChinese(name: string): string {
  if (name === '(operator)') return '（本机运维）';
  if (name === '(server)') return '（服务端）';
  return name.replace(/^link (\S+)$/, '链接 $1');
}
