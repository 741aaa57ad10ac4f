/** Chinese texts for roles and permissions. */
export const zhRights = {
  'Add a permission to the role': '为该角色添加权限',
  'Add users': '添加用户',
  'All groups': '所有分组',
  'All permissions': '全部权限',
  'Configurations and services': '配置和服务',
  'Current members: {names}': '现有成员：{names}',
  'Current permission: {permission}': '现有权限：{permission}',
  'Grant access': '授予权限',
  'No permissions yet': '暂无权限',
  'Only a part was saved. Save again to add the rest.': '只保存了一部分。再次保存即可补上其余部分。',
  'Role or user': '角色或用户',
  'Roles and permissions': '角色与权限',
  'Saved: {step}': '已保存：{step}',
  'Select at least one user.': '请至少选择一个用户。',
  'Select or type a group. Leave the field empty for all groups.':
    '选择或输入分组，留空表示所有分组。',
  'Still to do: {step}': '尚未完成：{step}',
  'Users have roles, and roles have permissions for namespaces or groups.':
    '用户绑定角色，角色拥有命名空间或分组的权限。',
  'the permission {permission}': '添加权限 {permission}',
  'the role {role} for {user}': '为 {user} 绑定角色 {role}',
} as const;
