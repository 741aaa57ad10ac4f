/** Chinese for the page "Locks", by the English text. */
export const zhLocks = {
  'A client without an owner id': '未提供持有者 ID 的客户端',
  'A node knows only the addresses of its own clients. Only the leader knows the time left.':
    '每个节点只知道连接到自己的客户端的地址。剩余时间只有领导者知道。',
  'Held by': '持有者',
  'Lease duration in seconds': '租约时长（秒）',
  'Lock key': '锁名',
  Locks: '分布式锁',
  'No lock was found. A lock is listed while a client holds it or waits for it.':
    '没有找到锁。这里只列出正被持有或有客户端等待的锁。',
  'Reserved for the first waiting client': '已为队首的客户端保留',
  'Seconds left': '剩余时间（秒）',
  'Waiting clients': '等待的客户端',
};

/** Chinese for the page "Encryption", by the English text. */
export const zhEncryption = {
  'A Nacos that uses the same tables cannot decrypt them, so its clients get encrypted text.':
    '共用这些表的 Nacos 无法解密，它的客户端会读到密文。',
  Decrypt: '解密',
  'Decrypt the configurations named cipher-*?': '解密名为 cipher-* 的配置？',
  Encrypt: '加密',
  'Encrypt the configurations named cipher-*?': '加密名为 cipher-* 的配置？',
  Encryption: '配置加密',
  'Encryption is off.': '加密未开启。',
  'If you lose the key file, you cannot read these configurations. Earlier backups, exports, set-aside files and database logs are not encrypted.':
    '密钥文件一旦丢失，这些配置将无法读取。此前的备份、导出文件、set-aside 目录中的文件和数据库日志不会被加密。',
  'Some configurations have not been converted.': '部分配置尚未转换。',
  'The configurations named cipher-* are encrypted with the key {key}.':
    '名为 cipher-* 的配置已用密钥 {key} 加密。',
  'The conversion has started': '已开始转换',
  'The newest key is `{newest}`.': '最新的密钥是 `{newest}`。',
  'The nodes are converting the stored configurations.': '正在转换已存储的配置。',
  'The nodes are erasing old copies from logs and snapshots.': '正在清除日志和快照中的旧副本。',
  'These configurations and their history will be stored as plain text.':
    '这些配置及其历史版本将以明文存储。',
  'These nodes have not finished: {nodes}': '以下节点尚未完成：{nodes}',
  'This node has no leader, so this is the last state that it knows. You cannot change it now.':
    '本节点目前没有领导者，这里显示的是它最后已知的状态，暂时不能修改。',
  'This node has no key. Run `pharos encryption new-key conf/keys`, copy the file to every node, set `pharos.encryption.key-file`, and restart the nodes.':
    '本节点没有密钥。请运行 `pharos encryption new-key conf/keys`，把文件复制到每个节点，设置 `pharos.encryption.key-file`，然后重启各节点。',
};
