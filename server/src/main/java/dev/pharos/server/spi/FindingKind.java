package dev.pharos.server.spi;

import dev.pharos.server.spi.Findings.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Catalogue of all findings: a code, then cause and remedy, each in English and in Chinese. Kinds
 * that are forms of one condition share their code. {@code docs/troubleshooting.md} is written from
 * this list. Findings need no login, so they name no services or configurations.
 */
public enum FindingKind {
    // Security.
    CERTIFICATE_NOT_YET_VALID(
            "certificate-expires",
            "the certificate is not valid before {time}",
            "证书在 {time} 之前尚未生效",
            "replace the file with a new certificate; a restart is not necessary",
            "请用新证书替换该文件，无需重启"),
    CERTIFICATE_EXPIRES(
            "certificate-expires",
            "the certificate expires on {day}",
            "证书将于 {day} 过期",
            "replace the file with a new certificate; a restart is not necessary",
            "请用新证书替换该文件，无需重启"),
    CERTIFICATE_EXPIRED(
            "certificate-expires",
            "the certificate has expired at {time}, so clients refuse it",
            "证书已于 {time} 过期，客户端会拒绝它",
            "replace the file with a new certificate; a restart is not necessary",
            "请用新证书替换该文件，无需重启"),
    CERTIFICATE_UNUSABLE(
            "certificate-unusable",
            "{reason}",
            "证书无法使用：{reason}",
            "correct the file: the node reads it again at once, and uses the former"
                    + " certificate until then",
            "请修正该文件：节点会立即重新读取，在此之前继续使用原证书"),
    PLAIN_TEXT_ACCEPTED(
            "plain-text-accepted",
            "TLS is on, but connections without it are accepted too",
            "已启用 TLS，但仍接受明文连接",
            "once all use TLS, set {key}=false",
            "待全部改用 TLS 后，请设置 {key}=false"),
    PLAIN_TEXT_WITHOUT_CERTIFICATE(
            "plain-text-accepted",
            "TLS is on, but connections without it are accepted too, and need no certificate",
            "已启用 TLS，但仍接受明文连接，且这些连接无需证书",
            "once all use TLS, set {key}=false",
            "待全部改用 TLS 后，请设置 {key}=false"),
    PEER_PORT_OPEN(
            "peer-port-open",
            "the port for other nodes has no secret: any process on this machine or at a"
                    + " listed address is accepted as a node",
            "节点间通信端口未设置密钥：本机或列表中地址上的任何进程都会被当作节点接受",
            "set the same secret on all nodes, with the key pharos.cluster.secret or the line"
                    + " that pharos cluster token prints, and restart them",
            "请在所有节点上设置相同的密钥（pharos.cluster.secret，或 pharos cluster token 输出的那一行）并重启"),
    DEFAULT_PASSWORD(
            "default-password",
            "in the database, this account has the password that every Nacos had at first, so"
                    + " it was not taken over",
            "数据库中的此账号仍在使用 Nacos 的默认密码，因此未被接管",
            "`{command}` sets a new password, here and in the database",
            "执行 `{command}` 可同时在此处和数据库中设置新密码"),
    NO_ADMINISTRATOR(
            "no-administrator",
            "no user has the role ROLE_ADMIN; the user nacos keeps its password and its rights",
            "没有用户拥有 ROLE_ADMIN 角色；用户 nacos 的密码和权限保持不变",
            "`pharos user add {name} --admin` creates an administrator",
            "执行 `pharos user add {name} --admin` 可创建管理员"),
    CIPHER_IN_CLEAR(
            "cipher-in-clear",
            "configurations named cipher-* have no data key, and are stored as they were"
                    + " sent, because Pharos encrypts nothing: {count}",
            "名为 cipher-* 的配置没有数据密钥，按原样存储，因为 Pharos 不做加密：{count}",
            "publish them from a client with an encryption plugin, or under another name;"
                    + " their history keeps the former text",
            "请用带加密插件的客户端发布，或改用其他名称；历史版本中仍保留原文"),

    // The database.
    STORE_NOT_SWITCHED(
            "store-not-used",
            "it names a database, but this node has run on its data folder, and stays there",
            "{place} 指定了数据库，但本节点一直使用数据目录，并将继续使用",
            "set SPRING_DATASOURCE_PLATFORM=mysql on each node to switch, or"
                    + " EMBEDDED_STORAGE=embedded to stay (docs/mysql.md)",
            "如需切换，请在每个节点设置 SPRING_DATASOURCE_PLATFORM=mysql；如需保持，请设置 EMBEDDED_STORAGE=embedded"),
    STORE_UNUSABLE(
            "store-not-used",
            "{reason}; this node serves the configurations of its data folder",
            "设置中指定的存储无法使用（{reason}）；本节点提供数据目录中的配置",
            "correct the settings: a node with an empty data folder does not start with them",
            "请修正设置：数据目录为空的节点无法用这些设置启动"),
    DATABASE_REPLACED(
            "database-replaced",
            "the database is not followed: it was made anew or is another one, as its table"
                    + " pharos_state shows; this node serves its copy ({count}"
                    + " configurations, revision"
                    + " {revision}) and refuses changes of configurations",
            "已停止跟随数据库：从 pharos_state 表看，它已被重建或换成了另一个库；本节点继续提供自己的副本（{count} 个配置，修订号"
                    + " {revision}），并拒绝修改配置",
            "if a dump is being loaded, wait for its end; otherwise `pharos database"
                    + " write-back{options}` writes this node's copy into the database"
                    + " (choose the node"
                    + " with the highest revision), and `pharos database"
                    + " accept-loss{options}` serves"
                    + " what the database has",
            "如果正在导入转储文件，请等待其结束；否则可用 `pharos database write-back{options}`"
                    + " 将本节点的副本写回数据库（请选修订号最高的节点），或用 `pharos database accept-loss{options}`"
                    + " 改以数据库中的内容为准"),
    REMOVALS_HELD(
            "removals-held",
            "the database is not followed: {removed} configurations have disappeared from its"
                    + " tables at once; this node serves its copy ({count} configurations, revision"
                    + " {revision}) and refuses changes of configurations",
            "已停止跟随数据库：其表中一次性消失了 {removed} 个配置；本节点继续提供自己的副本（{count} 个配置，修订号 {revision}），并拒绝修改配置",
            "if a dump is being loaded, wait for its end; otherwise `pharos database"
                    + " write-back{options}` writes this node's copy into the database"
                    + " (choose the node"
                    + " with the highest revision), and `pharos database"
                    + " accept-loss{options}` serves"
                    + " what the database has",
            "如果正在导入转储文件，请等待其结束；否则可用 `pharos database write-back{options}`"
                    + " 将本节点的副本写回数据库（请选修订号最高的节点），或用 `pharos database accept-loss{options}`"
                    + " 改以数据库中的内容为准"),
    CHANGES_LOST(
            "changes-lost",
            "the database has gone back in time, with its accounts, and no longer has these"
                    + " changes (a replica that was behind became the master, or an older dump was"
                    + " restored)",
            "数据库连同其中的账号回退到了较早的状态，丢失了这些修改（落后的从库成了主库，或恢复了较旧的转储）",
            "the versions are in the folder set-aside of the data folder, as zip files to"
                    + " import; this finding ends after a day, and stays in the log",
            "这些版本以可导入的 zip 文件保存在数据目录的 set-aside 中；此提示一天后消失，日志中仍有记录"),
    VERSIONS_DROPPED(
            "changes-lost",
            "after an operator's decision, the database lacks versions of {count}"
                    + " configurations that this node served",
            "按运维人员的决定，数据库中已没有本节点提供过的 {count} 个配置的版本",
            "the versions are in the folder set-aside of the data folder, as zip files to"
                    + " import; this finding ends after a day, and stays in the log",
            "这些版本以可导入的 zip 文件保存在数据目录的 set-aside 中；此提示一天后消失，日志中仍有记录"),

    // The node and its machine.
    MEMORY_NEARLY_FULL(
            "memory-nearly-full",
            "more than {percent} % of the {size} for them are in use ({key}); changes that do"
                    + " not fit will be refused",
            "内存即将用尽：{size} 的份额已使用超过 {percent} %（{key}）；放不下的修改将被拒绝",
            "remove some, or give the node a larger heap (JVM_XMX); in a cluster, each node:"
                    + " the smallest one counts",
            "请删除一部分，或加大节点的堆（JVM_XMX）；集群中每个节点都要加大，以最小的为准"),
    CLIENT_OVER_SHARE(
            "client-over-share",
            "it uses its share of the memory for {kind}, {size} ({key}), and gets no more"
                    + " while more than {percent} % are in use",
            "该客户端已用完其内存份额 {size}（{key}）；总用量超过 {percent} % 期间不再为其分配",
            "see what it registers, or give the node a larger heap",
            "请检查它注册了什么，或加大节点的堆"),
    INSTANCES_NOT_CHECKED(
            "instances-not-checked",
            "persistent instances outside the allowed networks are not checked and keep their"
                    + " health: {count}; the console and the log name them",
            "{count} 个持久化实例不在允许的网络内，不做健康检查并保持原有状态；控制台和日志中有其名称",
            "add their network to {place} on all nodes, or set the health checker of their"
                    + " cluster to NONE",
            "请在所有节点的 {place} 中加入其网络，或将其集群的健康检查设为 NONE"),
    CONSOLE_PORT(
            "console-port",
            "{reason}",
            "控制台端口未能开启：{reason}",
            "set another port, or 0 for none; the console API answers at server.port too",
            "请换一个端口，或设为 0 表示不开启；控制台 API 在 server.port 上同样可用");

    private static final String PLACE = "place";

    private final String code;
    private final String cause;
    private final String chineseCause;
    private final String remedy;
    private final String chineseRemedy;

    FindingKind(
            String code, String cause, String chineseCause, String remedy, String chineseRemedy) {
        this.code = code;
        this.cause = cause;
        this.chineseCause = chineseCause;
        this.remedy = remedy;
        this.chineseRemedy = chineseRemedy;
    }

    public String code() {
        return code;
    }

    /** Returns the template of the cause. */
    public Phrase cause() {
        return new Phrase(cause, chineseCause);
    }

    /** Returns the template of the remedy. */
    public Phrase remedy() {
        return new Phrase(remedy, chineseRemedy);
    }

    /** Returns the placeholders besides the place, in the order of the English cause and remedy. */
    public List<String> arguments() {
        return Stream.concat(cause().placeholders().stream(), remedy().placeholders().stream())
                .distinct()
                .filter(name -> !name.equals(PLACE))
                .toList();
    }

    /** Returns a finding of this kind, with one value for each of the {@link #arguments}. */
    public Finding at(Object place, Object... values) {
        List<String> names = Stream.concat(Stream.of(PLACE), arguments().stream()).toList();
        List<Object> all = Stream.concat(Stream.of(place), Stream.of(values)).toList();
        return new Finding(
                this,
                place.toString(),
                cause().with(names, all),
                remedy().with(names, all),
                Optional.empty());
    }
}
