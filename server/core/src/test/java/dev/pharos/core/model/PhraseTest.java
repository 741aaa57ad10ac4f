package dev.pharos.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PhraseTest {
    private static final Phrase FILES =
            new Phrase("{count} {count:file|files} in {place}", "{place} 中有 {count} 个文件");

    @Test
    void fillsEachLanguageInItsOwnOrder() {
        assertThat(FILES.with("count", 1).with("place", "a"))
                .isEqualTo(new Phrase("1 file in a", "a 中有 1 个文件"));
        assertThat(FILES.with("count", 2).with("place", new Phrase("the zip", "压缩包")))
                .isEqualTo(new Phrase("2 files in the zip", "压缩包中有 2 个文件"));
    }

    @Test
    void spacesTranslatedWordsButNotNames() {
        assertThat(new Fault.NotFound(Fault.Topic.MCP_SERVER, "a").phrase().chinese())
                .isEqualTo("找不到 MCP 服务 a");
        assertThat(new Fault.NotFound(Fault.Topic.SERVICE, "订单").phrase().chinese())
                .isEqualTo("找不到服务 订单");
        Fault denied = new Fault.Denied(new Phrase("read", "读取"), new Phrase("users", "用户"));
        assertThat(denied.phrase().chinese()).isEqualTo("无权读取用户");
    }

    @Test
    void keepsBracesInAValue() {
        assertThat(FILES.with("count", 0).with("place", "{count} $1").english())
                .isEqualTo("0 files in {count} $1");
    }

    @Test
    void takesBothLanguagesFromAnException() {
        assertThat(Phrase.messageOf(FaultException.notFound(Fault.Topic.SERVICE, "a")))
                .isEqualTo(new Phrase("service a not found", "找不到服务 a"));
    }

    @Test
    void quotesTheWordsOfALibrary() {
        assertThat(Phrase.messageOf(new IOException("EIO")))
                .isEqualTo(new Phrase("EIO", "原始错误信息：“EIO”"));
        assertThat(Phrase.of(new IOException("EIO")))
                .isEqualTo(
                        new Phrase(
                                "java.io.IOException: EIO", "原始错误信息：“java.io.IOException: EIO”"));
        assertThat(Phrase.of("Connection refused").chinese()).isEqualTo("Connection refused");
    }

    @Test
    void keepsTheTranslationOfAWrappedException() {
        FaultException own = FaultException.notFound(Fault.Topic.SERVICE, "a");
        assertThat(Phrase.messageOf(new IOException(own.getMessage(), own)))
                .isEqualTo(own.phrase());
    }

    @Test
    void translatesOnlyTheUserNamesOfPharos() {
        assertThat(BuiltInUsers.describe("(operator)"))
                .isEqualTo(new Phrase("(operator)", "（本机运维）"));
        assertThat(BuiltInUsers.describe("link old")).isEqualTo(new Phrase("link old", "同步任务 old"));
        assertThat(BuiltInUsers.describe("linker")).isEqualTo(Phrase.of("linker"));
    }

    /** Codes are stored, so this format must stay readable. */
    @Test
    void aCodeIsTheTemplateWithItsValues() {
        String code = "\0011:14:name3:ann1:M0:18:create user {name}";
        assertThat(new Phrase("create user {name}").with("name", "ann").encode()).isEqualTo(code);
        assertThat(Phrase.decode(code)).isEqualTo(new Phrase("create user ann", "创建用户 ann"));
    }

    @Test
    void decodesWhatWasEncoded() {
        Phrase user = new Phrase("create user {name}");
        Phrase deep = user.with("name", "a");
        for (int i = 0; i < 20; i++) {
            deep = deep.plus(i);
        }
        List<Phrase> phrases =
                List.of(
                        Phrase.EMPTY,
                        user,
                        user.with("name", "{name} 3:订单"),
                        user.with("name", user.with("name", "a").encode()),
                        Phrase.list(List.of("a", user.with("name", 1))),
                        Phrase.of("a\n").plus(user).line(1).with("name", "b"),
                        Phrase.inContext("topic", "service"),
                        Phrase.messageOf(new IOException("Connection refused")),
                        FILES.with("count", 1).with("place", "a"),
                        deep);
        assertThat(phrases)
                .allSatisfy(one -> assertThat(Phrase.decode(one.encode())).isEqualTo(one));
    }

    @Test
    void doesNotExpandNestedCodesOfAnUnknownSender() {
        Phrase bomb = Phrase.of("x");
        for (int i = 0; i < 10; i++) {
            bomb = new Phrase("{a}".repeat(90)).with("a", bomb);
        }
        Phrase nested =
                Phrase.list(List.of(new Phrase("create user {name}").with("name", "ann"), 1));

        assertThat(Phrase.decodeFlat(bomb.encode()).english()).hasSizeLessThan(1_000_000);
        assertThat(Phrase.decodeFlat(nested.encodeFlat())).isEqualTo(nested);
    }

    @Test
    void readsADamagedCodeWithoutFailing() {
        String code =
                Phrase.list(List.of("a", new Phrase("create user {name}").with("name", 1).line(0)))
                        .encode();
        for (int i = 0; i < code.length(); i++) {
            for (String other : List.of("", "-", "0", "9", ":", "99999999999")) {
                assertThat(
                                Phrase.decode(code.substring(0, i) + other + code.substring(i + 1))
                                        .chinese())
                        .isNotNull();
            }
        }
    }

    @Test
    void readsTheEnglishFailureOfAnOlderRelease() {
        assertThat(ForeignText.ofStored("EIO").chinese()).isEqualTo("原始错误信息：“EIO”");
        assertThat(ForeignText.ofStored("").chinese()).isEmpty();
    }
}
