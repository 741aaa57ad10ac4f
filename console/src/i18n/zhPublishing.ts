/** Chinese texts for publishing, promoting and the history. */
export const zhPublishing = {
  'Affected applications:': '受影响的应用：',
  'Approved by {user}': '审批人 {user}',
  'Change requests are matched to versions by publisher, time and content.':
    '变更单与版本按发布人、发布时间和内容进行匹配。',
  'Check this value': '请检查此值',
  'Gray release ended': '灰度已结束',
  'If you publish now, the {count:request|requests} must be brought up to date.':
    '如果现在发布，变更单需要先更新到最新版本才能继续。',
  Include: '重新选中',
  'Leave out': '排除这些行',
  'Origin of the version': '版本来源',
  'Possibly request #{id}': '可能来自变更单 #{id}',
  'Request #{id}': '变更单 #{id}',
  'Restores an earlier content': '恢复为更早的内容',
  'Restores the content of {time}': '恢复为 {time} 的内容',
  'Rollback of #{id}': '回滚了 #{id}',
  'Select lines ({count} of {all})': '按行选择（{count}/{all}）',
  'Show more lines': '显示更多行',
  'The gray release reaches {count} of {all} listed {all:address|addresses}.':
    '列出的 {all} 个地址中，有 {count} 个命中灰度。',
  'The marked lines are left out. Check the other lines yourself.': '已排除标记的行，其余各行请自行核对。',
  'This selection would move, duplicate or lose the key {key}. Select or clear all lines of that key and of its parent together.':
    '当前的选择会使配置项 {key} 错位、重复或丢失。请把该配置项及其父级的所有行一起勾选或一起取消。',
  'The selected changes from {name} are published together.':
    '从 {name} 选中的变更将一并发布。',
  'This configuration has {count} pending change {count:request|requests}.':
    '此配置有 {count} 个待处理的变更单。',
  'Unnamed application': '未命名应用',
  '{count} more {count:listener is|listeners are} not included.':
    '另有 {count} 个监听者未统计。',
  '{count} selected {count:line looks|lines look} specific to an environment.':
    '选中的内容中有 {count} 行疑似环境专属的值。',
  '{count} {count:configuration is|configurations are} copied whole, without a check of the values. The console checks at most {max} configurations. It does not check configurations named cipher-*.':
    '有 {count} 个配置将整体复制，其中的值未经检查。控制台最多检查 {max} 个配置，且不检查加密配置。',
  'Fold unchanged lines': '折叠未改动的行',
  'Show unchanged lines': '展开未改动的行',
} as const;
