package dev.pharos.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.CliMain;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.config.CliNode.Result;
import dev.pharos.server.cli.output.Words;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands config and request in Chinese. Each test has its own namespace. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ChineseChangeCommandsTest {
    private final Path folder;
    private final CliNode at;

    ChineseChangeCommandsTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.at = new CliNode(folder);
    }

    @AfterAll
    void stop() throws IOException {
        at.close();
    }

    @Test
    void publishesListsAndRemovesAConfiguration() throws IOException {
        String name = " a.txt --group g --namespace put";
        Path file = write("put.txt", "{name}\n");
        at.as("admin", "namespace create put").exits(0);
        assertThat(ann("config get" + name).exits(1).err().lines())
                .containsExactly("pharos: 配置 put/g/a.txt 不存在");
        assertThat(ann("config put" + name + " % --wait", file).exits(0).out().lines())
                .containsExactly("已发布 put/g/a.txt", "当前没有客户端在监听");
        assertThat(ann("config put" + name + " % --new", file).exits(2).err().lines())
                .containsExactly("pharos: 未发布：put/g/a.txt 已经存在（去掉 --new 可替换它）");
        assertThat(ann("config list --namespace put").out().lines())
                .startsWith("分组  Data ID  类型  应用  字符数  灰度");
        assertThat(ann("config history" + name).out()).contains("发布类型", "新增", "正式");
        assertThat(ann("config diff" + name).out().lines()).containsExactly("+{name}");
        assertThat(ann("config gray" + name + " % --percent 10", file).exits(0).out().lines())
                .startsWith("已灰度发布 put/g/a.txt（范围：全部客户端地址的 10%）", "下一步：");
        assertThat(ann("config remove" + name).exits(0).out().lines().findFirst().orElseThrow())
                .matches("已通过变更单 \\d+ 删除 put/g/a.txt：涉及命名空间 put 中的 1 个配置");
    }

    @Test
    void reviewsAndPublishesARequest() throws IOException {
        at.publish("prod", "g", "a.yaml", "x: 1\n");
        at.as("admin", "namespace protect prod").exits(0);
        String id =
                ann(
                                "request create % --group g --namespace prod --note n --json",
                                write("a.yaml", "x: 2\n"))
                        .exits(0)
                        .json()
                        .text("id", "");

        assertThat(ann("config remove a.yaml --group g --namespace prod").exits(2).err().lines())
                .containsExactly("pharos: 未做任何更改：命名空间 prod 受保护，变更须由另一位用户批准（请加上 --request NOTE）");
        assertThat(ann("request show %", id).out().lines())
                .contains("变更单 " + id + "（命名空间 prod）：待审批，修订版 1", "=== g/a.yaml：修改", "+x: 2", "讨论：");
        assertThat(as("bob", "request approve %", id).exits(0).out().lines())
                .startsWith("已批准变更单 " + id + "：涉及命名空间 prod 中的 1 个配置");
        assertThat(ann("request list --namespace prod").out()).contains("提交人", "已批准");
        assertThat(ann("request publish %", id).exits(0).out().lines())
                .containsExactly(
                        "已发布变更单 " + id + "：涉及命名空间 prod 中的 1 个配置",
                        "如需撤销，请运行：pharos request rollback "
                                + id
                                + " --data "
                                + Words.quoted(folder.resolve("ann").toString()));
    }

    @Test
    void printsTheRefusalsOfTheNodeInChinese() throws IOException {
        String refused = "pharos: " + at.base() + " 返回 ";
        assertThat(ann("request publish 9999").exits(1).err().lines())
                .containsExactly(refused + "404：找不到变更单 9999");
        // The API v1 refuses with a plain text.
        assertThat(ann("config put a*b %", write("c.txt", "1")).exits(2).err())
                .startsWith(refused + "400：dataId：a*b，应为");
        assertThat(ann("request create % --note n", write("b.json", "{")).exits(2).err())
                .contains("也可以用 --force=GROUP/DATA_ID 强制提交这个配置，或用 --force 强制提交全部配置");
    }

    @Test
    void explainsAWrongPasswordAndMissingPermissions() throws Exception {
        Path logins = folder.resolve("logins");
        try (CliNode guarded = CliNode.withLogins(logins)) {
            assertThatThrownBy(() -> new NodeClient(guarded.base()).loggedIn("ann", "wrong"))
                    .extracting(failure -> Phrase.messageOf(failure).chinese())
                    .asString()
                    .contains("用户不存在或密码错误");
            Result put = as("logins/guest", "config put a.txt %", write("guest.txt", "1"));
            assertThat(put.exits(2).err()).startsWith("pharos: 未发布：").contains("读权限和写权限");
        }
    }

    @Test
    void pullsAndSyncsAFolder() throws IOException {
        at.publish("git", "g", "a.txt", "1\n");
        Path root = folder.resolve("git");
        assertThat(ann("config pull % --namespace git", root).exits(0).out().lines())
                .containsExactly("已将命名空间 git 拉取到 " + root + "：新增 1 个，覆盖 0 个，相同 0 个");
        write("git/g/a.txt", "1");
        assertThat(ann("config sync %", root).exits(1).out().lines())
                .containsExactly(
                        "=== g/a.txt：修改",
                        "（末尾的换行符被删除）",
                        root + " 与命名空间 git 相比：新增 0 个，修改 1 个，删除 0 个",
                        "未做任何更改：加上 --apply 可发布这些变更，加上 --request NOTE 可提交审批");
    }

    @Test
    void keepsJsonAndItsMessagesEnglish() throws IOException {
        at.publish("json", "g", "a.txt", "1\n");
        Path root = folder.resolve("json");
        ann("config pull % --namespace json", root).exits(0);
        write("json/g/a.txt", "1");
        write("json/g/empty.txt", "");

        Result sync = ann("config sync % --json", root).exits(2);

        assertThat(sync).isEqualTo(at.as("ann", "config sync % --json", root));
        assertThat(sync.out()).contains("(the final newline is removed)", " is empty, and");
        assertThat(ann("request publish 9999 --json"))
                .isEqualTo(at.as("ann", "request publish 9999 --json"));
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content);
    }

    private Result ann(String command, Object... values) {
        return as("ann", command, values);
    }

    /** Works like {@link CliNode#as}, but in Chinese. */
    private Result as(String user, String command, Object... values) {
        var next = List.of(values).iterator();
        String[] words =
                Stream.concat(
                                Stream.of(command.split(" ", -1))
                                        .map(
                                                word ->
                                                        word.equals("%")
                                                                ? next.next().toString()
                                                                : word),
                                Stream.of("--data", folder.resolve(user).toString()))
                        .toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status =
                CliMain.run(Language.CHINESE, new PrintWriter(out), new PrintWriter(err), words);
        return new Result(status, out.toString(), err.toString());
    }
}
