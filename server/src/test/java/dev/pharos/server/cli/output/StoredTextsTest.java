package dev.pharos.server.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Phrase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoredTextsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "grant role dev to user ann | 为用户 ann 绑定角色 dev",
                "create config=public/g/a$1 | 创建配置 public/g/a$1",
                "publish request=7 configs=prod/G/a and 4 more | 发布变更单 #7：prod/G/a 以及另外 4 个",
                "change request 7: no permission to change p/G/a | 变更单 #7：没有修改 p/G/a 的权限",
                "add-link name=a to=b:1 instances=TO configurations=NONE | 添加链接 a：b:1，实例复制到对端，"
                        + "配置不复制",
                "something new has happened | something new has happened"
            })
    void translatesKnownTexts(String english, String chinese) {
        assertThat(new StoredTexts().translate(english)).isEqualTo(new Phrase(english, chinese));
    }

    @Test
    void translatesOnlyTheUserNamesOfPharos() {
        assertThat(BuiltInUsers.describe("(operator)"))
                .isEqualTo(new Phrase("(operator)", "（本机运维）"));
        assertThat(BuiltInUsers.describe("link old")).isEqualTo(new Phrase("link old", "链接 old"));
        assertThat(BuiltInUsers.describe("linker")).isEqualTo(Phrase.of("linker"));
    }
}
