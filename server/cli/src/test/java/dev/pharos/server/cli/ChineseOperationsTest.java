package dev.pharos.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Language;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.config.CliNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for nodes, accounts, services, links, backups and migration, in Chinese. */
final class ChineseOperationsTest {
    private final Path folder;
    private final CliNode node;

    ChineseOperationsTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.node = new CliNode(folder);
    }

    @AfterEach
    void stopTheNode() throws IOException {
        node.close();
    }

    @Test
    void describesTheNode() {
        assertThat(run("status"))
                .contains("节点 状态 可写 模式 协议版本 服务 实例 客户端", "成员 状态 角色 任期 已应用 ID 问题")
                .anyMatch(line -> line.startsWith(node.base() + " 正常 是 单机 "));
        assertThat(run("settings --set server.port=8850")).contains("设置项 值 来源");
        assertThat(run("cluster check", folder))
                .containsExactly("pharos: 无法读取 " + folder + "（应为节点列表）");
    }

    @Test
    void theOptionOfDoctorOverridesTheLanguage() {
        List<String> wrong = List.of("doctor", "--server=127.0.0.1:1", "--grpc-offset=-1");
        String chinese = "pharos: 算出的 gRPC 端口是 0（应为 1..65535；请检查 --grpc-offset）";

        assertThat(runIn(Language.CHINESE, wrong)).containsExactly(chinese);
        assertThat(runIn(Language.ENGLISH, wrong, "--language=zh")).containsExactly(chinese);
        assertThat(runIn(Language.CHINESE, wrong, "--language=en"))
                .containsExactly(
                        "pharos: the gRPC port would be 0 (expected: 1..65535; see --grpc-offset)");
    }

    @Test
    void managesNamespacesAndAccounts() {
        assertThat(run("namespace create prod")).containsExactly("已创建命名空间 prod");
        assertThat(run("namespace protect prod")).contains("已保护 prod：变更须提交变更单，并由另一位用户批准");
        assertThat(run("namespace list"))
                .contains("ID 名称 配置数 受保护 豁免角色 语法检查", "prod prod 0 是（控制台标记：红色） 否");
        assertThat(run("user remove bob")).containsExactly("已删除用户 bob");
        assertThat(run("user remove bob")).containsExactly("pharos: 用户 bob 不存在");
        assertThat(run("token create deploy --role pipelines"))
                .contains(
                        "pharos: 警告：角色 pipelines 还没有任何权限；请用 pharos permission grant"
                                + " 或在控制台的“权限控制”页面授权");
        assertThat(run("token list"))
                .containsExactly("令牌 角色 过期时间 最近使用 来源", "deploy pipelines 永不过期 从未使用");
        assertThat(run("token revoke deploy")).containsExactly("已吊销令牌 deploy");
        assertThat(run("audit"))
                .startsWith("时间 用户 地址 变更")
                .anyMatch(line -> line.endsWith(" 吊销 API 令牌 deploy"));
        assertThat(run("webhook remove ops")).containsExactly("pharos: Webhook ops 不存在");
        assertThat(run("encryption status")).containsExactly("名为 cipher-* 的配置均以明文存储");
        assertThat(run("login-report")).contains("这段时间内没有客户端被拒绝。");
    }

    @Test
    void managesServices() throws IOException {
        NodeClient client = new NodeClient(node.base());
        client.requireSuccess(
                client.send(
                        "/v1/ns/instance",
                        Map.of(),
                        Map.of("serviceName", "orders", "ip", "127.0.0.1", "port", "1")));

        assertThat(run("service list")).containsExactly("分组 服务 实例 健康", "DEFAULT_GROUP orders 1 1");
        assertThat(run("service show orders"))
                .containsExactly("地址 权重 健康 已上线 临时 集群 元数据", "127.0.0.1:1 1.0 是 是 是 DEFAULT {}");
        assertThat(run("service history orders"))
                .startsWith("时间 实例 事件 节点 原因")
                .anyMatch(line -> line.matches(".* 127.0.0.1:1 注册 .* 来自 127.0.0.1 的请求.*"));
        assertThat(run("service enable orders 127.0.0.1:1"))
                .containsExactly("已上线 orders 的实例 127.0.0.1:1");
        assertThat(run("service find 127.0.0.2"))
                .containsExactly("pharos: 127.0.0.2 上没有实例，该地址也没有移除记录");
    }

    @Test
    void previewsALinkAndMigrates(@TempDir Path otherFolder) throws Exception {
        try (CliNode other = new CliNode(otherFolder)) {
            other.publish("", "g", "a.yaml", "a: 1");

            assertThat(run("link status"))
                    .containsExactly("本集群还没有同步任务；可用 pharos link add NAME --to HOST:PORT 添加");
            assertThat(run("link add old --protocol http --to", other.asOtherSide()))
                    .contains("同步任务将从 old 复制到本集群：0 个服务的 0 个实例，以及 1 个配置", " 配置 public/g/a.yaml");
            assertThat(run("migrate compare --nacos", other.asOtherSide()))
                    .contains("共 1 个配置，1 处差异");
            assertThat(run("migrate compare --json --nacos", other.asOtherSide()))
                    .singleElement()
                    .asString()
                    .contains("\"difference\":\"content only there\"");
            assertThat(run("migrate import --nacos", other.asOtherSide()))
                    .contains(" 新增 更新 未变 保留 失败", "配置 1 0 0 0 0");
            assertThat(run("migrate import --json --nacos", other.asOtherSide()))
                    .singleElement()
                    .asString()
                    .contains("\"grayReleases\":{\"added\":0,");
        }
    }

    @Test
    void showsTheStatusOfALink(@TempDir Path otherFolder) throws Exception {
        try (CliNode other = new CliNode(otherFolder)) {
            assertThat(run("link add old --apply --protocol http --to", other.asOtherSide()))
                    .containsExactly("已添加同步任务 old；可用 pharos link status 查看进度");
            await().untilAsserted(
                            () ->
                                    assertThat(run("link status"))
                                            .contains(
                                                    "old：已同步",
                                                    " 实例 已从 old 复制 0 个，已向 old 复制 0 个（双向复制）",
                                                    " 配置 0 个两端一致（从 old 复制）"));
            assertThat(run("link remove old")).contains("已移除同步任务 old 及其实例副本；已复制的配置会保留");
        }
    }

    @Test
    void refusesUnusableBackupFiles() {
        Path missing = folder.resolve("missing");

        assertThat(run("backup", folder)).containsExactly("pharos: " + folder + " 是目录（应为该目录中的文件名）");
        assertThat(run("restore --verify", missing))
                .containsExactly("pharos: 文件 " + missing + " 不存在");
    }

    @Test
    void helpIsACommand() {
        assertThat(runIn(Language.CHINESE, List.of("help")))
                .isEqualTo(runIn(Language.CHINESE, List.of("--help")));
        assertThat(runIn(Language.ENGLISH, List.of("help", "config", "put")))
                .isEqualTo(runIn(Language.ENGLISH, List.of("config", "put", "--help")));
    }

    @Test
    void jsonStaysEnglish() {
        assertThat(run("status --json"))
                .singleElement()
                .asString()
                .contains("\"status\":\"up\"", "\"mode\":\"standalone\"");
        assertThat(run("user remove nobody --json"))
                .containsExactly("pharos: there is no user nobody");
        assertThat(run("backup --json", folder))
                .containsExactly(
                        "pharos: " + folder + " is a folder (expected: the name of a file in it)");
    }

    /** Runs a command in Chinese as the administrator. */
    private List<String> run(String command, Object... more) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        for (Object one : more) {
            (one instanceof List<?> several ? several : List.of(one))
                    .forEach(word -> words.add(word.toString()));
        }
        return runIn(Language.CHINESE, words, "--data=" + folder.resolve("admin"));
    }

    /** Returns the lines of both streams, with only one space between the columns of a table. */
    private static List<String> runIn(Language language, List<String> command, String... more) {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of(more));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        var _ = CliMain.run(language, out, out, words.toArray(String[]::new));
        return text.toString().replaceAll(" +", " ").lines().toList();
    }
}
