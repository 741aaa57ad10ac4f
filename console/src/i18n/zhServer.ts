import { LINK_PHRASES, LINK_SENTENCES, savedLinkInChinese } from './zhLinks';

/** Sentences of the server with their Chinese; `$1` stands for what the first `(…)` has matched. */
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
  [/^(?:override|amend) service=(.+) instance=(.+)$/, '修改服务 $1 的实例 $2'],
  [
    /^merge-metadata service=(.+) instance=(.+) keys=(\d+)$/,
    '为服务 $1 的实例 $2 设置 $3 项元数据',
  ],
  [/^drop-metadata service=(.+) instance=(.+) keys=(\d+)$/, '删除服务 $1 的实例 $2 的 $3 项元数据'],
  [/^set-switch (.+)$/, '修改注册中心设置 $1'],
  [/^limit-capacity (.+)$/, '设置容量 $1'],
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
  // Refusals of webhooks.
  [/^webhook (.+): it exists already$/, 'Webhook $1 已存在'],
  [/^webhook (.+) not found$/, 'Webhook $1 不存在'],
  [/^webhooks: \d+ \(expected: at most (\d+)\)$/, '最多只能有 $1 个 Webhook'],
  [
    /^name: (.+) \(expected: up to 64 letters, digits, dots, hyphens and underscores\)$/,
    '名称 $1 无效：最多 64 个字符，只能包含文字、数字、点、连字符和下划线',
  ],
  [
    /^url: .+ \(expected: http:\/\/ or https:\/\/ and a host.+$/,
    'URL 无效：须以 http:// 或 https:// 开头并带有主机，且不含空格、user@ 或 #',
  ],
  [
    /^(?:url: )?"?(\S+) is outside pharos\.webhooks\.allowed-networks.*$/,
    '$1 不在 pharos.webhooks.allowed-networks 允许的网段内',
  ],
  [/^secret: .+ because WeCom and Slack .+$/, '企业微信和 Slack 不校验签名，不能设置密钥'],
  // Why a delivery to a webhook has failed.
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
  // Refusals of change requests, protected namespaces and gray releases.
  [
    /^no permission to change (.+) directly: the namespace is protected.*$/,
    '命名空间受保护，不能直接修改 $1，请提交变更单',
  ],
  [
    /^no permission to stop the gray release of (.+): the namespace is protected.*$/,
    '命名空间受保护：请在变更单中停止 $1 的灰度发布，或联系管理员',
  ],
  [/^no permission to withdraw change request (\d+).*$/, '只有提交人或管理员可以撤回变更单 #$1'],
  [/^no permission to read change request (\d+)$/, '没有查看变更单 #$1 的权限'],
  [/^the namespace (\S+) is protected: log in first$/, '命名空间 $1 受保护，请先登录'],
  [/^change request (\d+) not found$/, '变更单 #$1 不存在'],
  [/^protection of the namespace (.+) not found$/, '命名空间 $1 未受保护'],
  [/^gray version (.+) of (.+) not found$/, '配置 $2 没有灰度版本 $1'],
  [
    /^(.+) is not valid (\w+) at line (\d+), column (\d+): (.+) \(expected: a content that parses, or force\)$/s,
    '$1 不是有效的 $2：第 $3 行第 $4 列：$5',
  ],
  [/^changes: nothing would change .+$/, '没有任何配置会改变'],
  [/^content of (.+): missing .+$/, '$1 的内容不能为空'],
  [
    /^changed configurations: (\d+) \(expected: at most (\d+)\)$/,
    '变更了 $1 个配置，一个变更单最多 $2 个',
  ],
  [
    /^changed configurations in bytes.*: (\d+) \(expected: at most (\d+)\)$/,
    '变更前后的内容共 $1 字节，一个变更单最多 $2 字节',
  ],
  [/^pending requests.*: \d+ \(expected: at most \d+\)$/, '待处理的变更单过多，请先发布或撤回一些'],
  [/^comments of a request: \d+ \(expected: at most (\d+)\)$/, '一个变更单最多 $1 条评论'],
  [/^gray release: no content changes .+$/, '没有新增或修改的内容，无法灰度发布'],
  [/^addresses: (.+) \(expected: IP addresses\)$/, '$1 不是 IP 地址'],
  [
    /^configuration (.+): it has a gray release with another content.*$/,
    '配置 $1 已有另一份内容的灰度发布，请先全量发布或停止它',
  ],
  [
    /^configuration (.+): it was published for all clients after the gray release began.*$/,
    '灰度开始后，配置 $1 的正式内容又有更新，全量发布会覆盖那次更新；请对比后再次确认',
  ],
  [/^import of the file: (.+)$/, '无法导入此文件：$1'],
  [/^import of (.+): it exists already$/, '无法导入 $1：已存在'],
  [/^import of (\S+): (.+)$/, '无法导入 $1：$2'],
  // The reasons that follow the number of a request.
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
  [/^it is at revision (\d+).*; review the current revision first$/, '已更新到修订版 $1，请重新查看'],
  [
    /^it is .+ now, but a gray release that began at the same time could not be stopped: (.+)$/,
    '状态已更新，但未能停止其灰度发布：$1',
  ],
  [/^it is open(, not published)?$/, '当前状态为待评审'],
  [/^it is approved(, not published)?$/, '当前状态为已批准'],
  [/^it is rejected(, not published)?$/, '当前状态为已驳回'],
  [/^it is being published(, not published)?$/, '当前状态为发布中'],
  [/^it is published$/, '当前状态为已发布'],
  [/^it is rolled back(, not published)?$/, '当前状态为已回滚'],
  [/^it is withdrawn(, not published)?$/, '当前状态为已撤回'],
  [/^request (\d+) already proposes to roll it back$/, '已有变更单 #$1 等待回滚它'],
  [/^.*a second user has to approve it first$/, '须先经另一位用户批准'],
  [
    /^it needs the approval of a second user, who must not be its author (.+)$/,
    '须由提交人 $1 以外的用户批准',
  ],
  [/^it was created without a login.*$/, '它是未登录时提交的，无法被批准；请登录后重新提交'],
  [/^only its author can revise it$/, '只有提交人可以修改'],
  [/^it has no gray release$/, '它没有灰度发布'],
  [/^the publication was interrupted, and nothing was published$/, '发布被中断，未发布任何配置'],
  // Other refusals.
  [/^no permission to read (.+)$/, '没有读取 $1 的权限'],
  [/^no permission to change (.+)$/, '没有修改 $1 的权限'],
  [/^no permission to administer .+$/, '此操作需要管理员权限'],
  [/^.*\blog in (again|first)$/, '登录已失效，请重新登录'],
  [/^unknown user or wrong password$/, '用户名或密码错误'],
  [/^Old password is invalid$/, '当前密码不正确'],
  [/^the LDAP directory cannot be used \((.+)\); .+$/, 'LDAP 目录不可用（$1），请稍后重试或使用本地账号'],
  [/^names with LDAP_ are for users of the directory.*$/, 'LDAP_ 开头的名称留给目录用户，首次登录时自动创建'],
  [/^users of the directory get this role through their groups$/, '目录用户通过所属的组获得此角色'],
  [/^too many failed logins; try again in (\d+) ms$/, '登录失败次数过多，请在 $1 毫秒后重试'],
  [/^no outcome within (\d+) ms; the request may still have succeeded$/, '$1 毫秒内未得到结果，修改可能已生效'],
  [
    /^no outcome within (\d+) ms; the request may still have succeeded \(change request (\d+) will show.+$/,
    '$1 毫秒内未得到结果；变更单 #$2 稍后会显示是否已发布',
  ],
  [
    /^no outcome within (\d+) ms; the request may still have succeeded \((.+)\)$/,
    '$1 毫秒内未得到结果，修改可能已生效（$2）',
  ],
  [/^.+ is full \(\d+ waiting\); try again in a moment$/, '服务器繁忙，请稍后重试'],
  [/^configuration (.+): md5 is .+$/, '配置 $1 已被他人修改'],
  [/^service (.+): it exists already$/, '服务 $1 已存在'],
  [/^namespace (.+): it exists already$/, '命名空间 $1 已存在'],
  [/^namespace (.+) exists already$/, '命名空间 $1 已存在'],
  [/^user (.+): it exists already$/, '用户 $1 已存在'],
  [/^(.+): it exists already$/, '已存在：$1'],
  [/^service (.+): it has instances.*$/, '服务 $1 仍有实例，请先注销'],
  [/^service (.+) not found$/, '服务 $1 不存在'],
  [/^instance (.+) not found$/, '实例 $1 不存在'],
  [/^namespace (.+) not found$/, '命名空间 $1 不存在'],
  [/^user (.+) not found$/, '用户 $1 不存在'],
  [/^history row (.+) not found$/, '历史版本 $1 不存在'],
  [/^(.+) not found$/, '未找到：$1'],
  [/^(\w+): missing \(expected: .+\)$/, '$1 不能为空'],
  [/^(.+): (\d+) \(expected: at most (\d+)\)$/, '$1 超出上限：当前 $2，最多 $3'],
  [/^(\w+): (.+) \(expected: (.+)\)$/, '$1 的值“$2”无效（应为：$3）'],
  [/^.*another import is in progress.*$/, '此节点正在进行另一个导入，请待其结束后重试'],
  [/^Imported file data is empty$/, '文件中没有配置'],
  [/^namespace not exist$/, '命名空间不存在'],
  [/^the server failed; its log says why$/, '服务器出错，原因见其日志'],
  // Files of an import.
  [/^it exists already$/, '已存在'],
  [/^the import stopped before it reached this configuration$/, '处理到它之前已终止'],
  [/^another configuration in this import has the same name$/, '与另一个配置重名'],
  [/^no configuration has this id$/, '没有此 ID 的配置'],
  [/^it is not listed in (.+)$/, '未在 $1 中列出'],
  [
    /^it is listed in (.+), but the zip has no file for it$/,
    '已在 $1 中列出，但压缩包中没有此文件',
  ],
  [/^its name is not (.+)$/, '文件名不符合 $1 的格式'],
  [/^it is in the zip more than once$/, '在压缩包中重复出现'],
  [/^it is not text in a known encoding.*$/, '不是已知编码的文本，请另存为 UTF-8'],
  [/^it is protected by a password.*$/, '有密码保护，请不加密码重新压缩'],
  [/^it uses the unsupported compression method (\d+).*$/, '使用了不支持的压缩方法 $1，请用 Deflate 重新压缩'],
  [/^it is damaged$/, '文件已损坏'],
  [/^it was created by an operating system or an editor$/, '由系统或编辑器生成'],
  [/^it was read as (.+)$/, '已按 $1 编码读取'],
  [/^its byte-order mark was removed$/, '已去除字节顺序标记（BOM）'],
  [/^its gray release (.+) was left out$/, '其灰度版本 $1 未被克隆'],
];

/** Parts that the server puts together in many ways: why a node or a database is away. */
const PHRASES: [RegExp, string][] = [
  ...LINK_PHRASES,
  [
    /^node (\S+) has lost contact with the leader, so its data may be out of date/,
    '节点 $1 已与领导者失去联系，其数据可能已过期',
  ],
  [/try again in a moment|try again later/, '请稍后重试'],
  [/connection (was )?refused/gi, '连接被拒绝'],
  [
    /it closed the connection|connection (was )?(closed|reset|lost)( by peer)?|broken pipe/gi,
    '连接已断开',
  ],
  [/its host name cannot be resolved/g, '无法解析主机名'],
  [/no answer within (\d+) ms/g, '$1 毫秒内没有响应'],
  [/it does not answer|(connect(ion)? )?timed out(?! after)/gi, '没有响应'],
  [/Socket fail to connect to (\S+)/g, '无法连接 $1'],
  [/^the database has not answered for (\d+) ms/, '数据库已 $1 毫秒没有响应'],
  [/(\d+) configurations have disappeared from its tables at once/, '其表中一次性消失了 $1 个配置'],
  [
    /its table pharos_state shows that it was recreated or is a different database/,
    '从 pharos_state 表看，它已被重建或换成了另一个库',
  ],
  [
    /if a dump is being loaded, .*(`.+`) on the node with the highest revision.*(`.+`)/,
    '如果正在导入转储文件，请等待其结束；否则可用 $1 将本节点的副本写回数据库，或用 $2 改以数据库中的内容为准',
  ],
  [/^the node is still connecting to the database/, '正在连接数据库'],
  [/^the database cannot be read: /, '无法读取数据库：'],
  [/^the database (\S+) takes no writes: /, '数据库 $1 无法写入：'],
  [/^the database (\S+) cannot be reached: /, '无法连接数据库 $1：'],
  [/^the database /, '数据库 '],
  [/it takes more than (\d+) ms to answer/, '响应时间超过 $1 毫秒'],
  [
    /service discovery still works; try again when the database is back, or use another node/,
    '服务注册不受影响；请在数据库恢复后重试，或改用其他节点',
  ],
  [/, or use another node/, '，或改用其他节点'],
  [/former versions are stored only in the database/, '历史版本仅保存在数据库中'],
];

/** All patterns, so that a test can check that the server still uses their words. */
export const PATTERNS = [...SENTENCES, ...PHRASES].map(([pattern]) => pattern);

/** Returns a text of the server in Chinese; what is not known stays in its words. */
export function serverInChinese(text: string): string {
  const savedLink = savedLinkInChinese(text);
  if (savedLink) return savedLink;
  const [, node, rest] = /^node (\S+): (.+)$/.exec(text) ?? [];
  if (node && rest) return `节点 ${node}：${serverInChinese(rest)}`;
  const [, request, reason] = /^change request (\d+): (.+)$/.exec(text) ?? [];
  if (request && reason) return `变更单 #${request}：${serverInChinese(reason)}`;
  const isComposed = /^(the database |link \S+: the other side )/.test(text);
  const sentence = isComposed ? undefined : SENTENCES.find(([pattern]) => pattern.test(text));
  if (sentence) return text.replace(...sentence).replace(/ and (\d+) more$/, ' 以及另外 $1 个');
  const translated = PHRASES.reduce((whole, phrase) => whole.replace(...phrase), text);
  return translated === text ? text : translated.replaceAll('; ', '；');
}
