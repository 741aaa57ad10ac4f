/** Sentences of the server with their Chinese; `$1` stands for what the first `(…)` has matched. */
const SENTENCES: [RegExp, string][] = [
  // The audit trail. Names follow the verb, and must stay as they are.
  [/^create config=(\S+) gray=(.+)$/, '创建配置 $1 的灰度版本 $2'],
  [/^change config=(\S+) gray=(.+)$/, '修改配置 $1 的灰度版本 $2'],
  [/^remove config=(\S+) gray=(.+)$/, '停止配置 $1 的灰度版本 $2'],
  [/^create config=(.+)$/, '创建配置 $1'],
  [/^change config=(.+)$/, '修改配置 $1'],
  [/^remove config=(.+)$/, '删除配置 $1'],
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
  // Refusals.
  [/^no permission to read (.+)$/, '没有读取 $1 的权限'],
  [/^no permission to change (.+)$/, '没有修改 $1 的权限'],
  [/^no permission to administer .+$/, '此操作需要管理员权限'],
  [/^.*\blog in (again|first)$/, '登录已失效，请重新登录'],
  [/^unknown user or wrong password$/, '用户名或密码错误'],
  [/^Old password is invalid$/, '当前密码不正确'],
  [/^too many failed logins; try again in (\d+) ms$/, '登录失败次数过多，请在 $1 毫秒后重试'],
  [/^no outcome within (\d+) ms; it may have happened$/, '$1 毫秒内未得到结果，修改可能已生效'],
  [
    /^no outcome within (\d+) ms; it may have happened \((.+)\)$/,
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
  [/^the import had stopped before it$/, '处理到它之前已终止'],
  [/^another one has the same name$/, '与另一个配置重名'],
  [/^no configuration has this id$/, '没有此 ID 的配置'],
  [/^it is not listed in (.+)$/, '未在 $1 中列出'],
  [
    /^it is listed in (.+), but the zip has no file for it$/,
    '已在 $1 中列出，但压缩包中没有此文件',
  ],
  [/^its name is not (.+)$/, '文件名不符合 $1 的格式'],
  [/^it is in the zip more than once$/, '在压缩包中重复出现'],
  [/^it is no text in a known encoding.*$/, '不是已知编码的文本，请另存为 UTF-8'],
  [/^it is protected by a password.*$/, '有密码保护，请不加密码重新压缩'],
  [/^it is packed by method (\d+).*$/, '使用了不支持的压缩方法 $1，请用 Deflate 重新压缩'],
  [/^it is damaged$/, '文件已损坏'],
  [/^a system or an editor has added it$/, '由系统或编辑器生成'],
  [/^it was read as (.+)$/, '已按 $1 编码读取'],
  [/^its byte-order mark was removed$/, '已去除字节顺序标记（BOM）'],
  [/^its gray release (.+) was left out$/, '其灰度版本 $1 未被克隆'],
];

/** Parts that the server puts together in many ways: why a node or a database is away. */
const PHRASES: [RegExp, string][] = [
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
  [/^the database is not followed: /, '已停止跟随数据库：'],
  [/(\d+) configurations have disappeared from its tables at once/, '其表中一次性消失了 $1 个配置'],
  [
    /it was made anew or is another one, as its table pharos_state shows/,
    '从 pharos_state 表看，它已被重建或换成了另一个库',
  ],
  [
    /this node serves its copy \((\d+) configurations, revision (\d+)\) and refuses changes of configurations/,
    '本节点继续提供自己的副本（$1 个配置，修订号 $2），并拒绝修改配置',
  ],
  [
    /if a dump is being loaded, .*(`.+`) writes .*(`.+`) serves what the database has/,
    '如果正在导入转储文件，请等待其结束；否则可用 $1 将本节点的副本写回数据库，或用 $2 改以数据库中的内容为准',
  ],
  [/^the database is being opened/, '正在连接数据库'],
  [/^the database cannot be read: /, '无法读取数据库：'],
  [/^the database (\S+) takes no writes: /, '数据库 $1 无法写入：'],
  [/^the database (\S+) cannot be reached: /, '无法连接数据库 $1：'],
  [/^the database /, '数据库 '],
  [/it takes more than (\d+) ms to answer/, '响应时间超过 $1 毫秒'],
  [
    /services go on; try again when the database is back, or at another node/,
    '服务注册不受影响；请在数据库恢复后重试，或改用其他节点',
  ],
  [/former versions are only there/, '历史版本仅保存在数据库中'],
];

/** Returns a text of the server in Chinese; what is not known stays in its words. */
export function serverInChinese(text: string): string {
  const [, node, rest] = /^node (\S+): (.+)$/.exec(text) ?? [];
  if (node && rest) return `节点 ${node}：${serverInChinese(rest)}`;
  const isComposed = text.startsWith('the database ');
  const sentence = isComposed ? undefined : SENTENCES.find(([pattern]) => pattern.test(text));
  if (sentence) return text.replace(...sentence);
  const translated = PHRASES.reduce((whole, phrase) => whole.replace(...phrase), text);
  return translated === text ? text : translated.replaceAll('; ', '；');
}
