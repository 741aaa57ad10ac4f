/** Chinese for editing MCP servers and agents, by the English text. */
export const zhAi = {
  'A stdio server has no endpoints. Enter its command under "Other fields".':
    'stdio 服务没有端点。请在“其他字段”中填写它的命令。',
  'A2A protocol version': 'A2A 协议版本',
  'Addresses in this form': '此表单中的地址',
  'Clients can no longer get these versions: {versions}':
    '客户端将无法再获取这些版本：{versions}',
  'Clients can no longer get this version. The latest version stays the same.':
    '客户端将无法再获取此版本。最新版本保持不变。',
  'Clients get the latest version by default. Latest version now: {version}':
    '客户端默认获取最新版本。当前的最新版本：{version}',
  'Clients register their endpoints separately for each version.': '客户端为每个版本分别注册端点。',
  'Delete all versions': '删除所有版本',
  'Delete this version': '删除此版本',
  'Delete version {version} of {name}?': '删除 {name} 的版本 {version}？',
  'Delete {name} with all its versions?': '删除 {name} 及其所有版本？',
  'Edit version {version}': '编辑版本 {version}',
  'Enter a JSON list of objects.': '请输入由对象组成的 JSON 数组。',
  'Enter a JSON object.': '请输入 JSON 对象。',
  'Example: {json}': '示例：{json}',
  'Existing service': '已有服务',
  'Fixed address': '固定地址',
  'Host or IP': '主机名或 IP',
  'Keep unchanged': '保持不变',
  'Make this the latest version': '设为最新版本',
  'More addresses': '更多地址',
  'New MCP server': '新建 MCP 服务',
  'New agent': '新建 Agent',
  'New version based on {version}': '基于 {version} 新建版本',
  'New version': '新建版本',
  'None here yet. Publish with this console, a Nacos 3.1 client or the admin API.':
    '暂无内容。可通过本控制台、Nacos 3.1 客户端或管理 API 发布。',
  'Other fields': '其他字段',
  Port: '端口',
  'Registered by clients': '由客户端注册',
  'Select the endpoints of this version.': '请选择此版本的端点。',
  'Show the internal configurations of MCP servers and agents ({count})':
    '显示 MCP 服务和 Agent 的内部配置（{count}）',
  'Somebody else has changed this version. Copy your edits, and open the dialog again.':
    '其他人已修改此版本。请复制您的修改，然后重新打开对话框。',
  'The new version gets only what you select here. The old version has: {addresses}':
    '新版本只使用您在这里选择的端点。旧版本的端点：{addresses}',
  'This is not valid JSON: {reason}': '不是有效的 JSON：{reason}',
  'This namespace is protected. To change MCP servers and agents here, you need a role that is exempt from the protection.':
    '此命名空间受保护。要在这里修改 MCP 服务和 Agent，您需要拥有豁免角色。',
  Transport: '传输方式',
  'Version {version} already exists. Enter another version.':
    '版本 {version} 已存在。请输入其他版本号。',
  'Version {version} becomes the latest version.': '版本 {version} 将成为最新版本。',
  'Your choice replaces the configured endpoints. Current endpoints: {addresses}':
    '您的选择会替换已配置的端点。当前端点：{addresses}',
};
