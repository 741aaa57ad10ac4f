package dev.pharos.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.Readiness;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BannerTest {
    private record Removed(Optional<Fault> unreadyReason, Optional<Fault> removedReason)
            implements Readiness {}

    @Test
    void saysThatTheNodeWasRemoved() {
        Optional<Fault> fault =
                Optional.of(new Fault.NoLeader(Phrase.of("it was removed"), Phrase.of("stop it")));

        assertThat(text(new Removed(fault, fault)).english())
                .contains("serves  no client: ", "it was removed; stop it\n");
        assertThat(text(Readiness.ALWAYS).english()).doesNotContain("removed");
    }

    @Test
    void namesTheDatabase() {
        assertThat(text(Readiness.ALWAYS).english()).contains("database db:3306/nacos\n");
    }

    @Test
    void speaksChinese() {
        assertThat(text(Readiness.ALWAYS).chinese().lines())
                .contains("  HTTP    http://a:1（以及本机的其他所有地址）", "  数据    data");
        assertThat(Banner.ready(1)).isEqualTo(new Phrase("ready after 1 ms", "启动完成，用时 1 毫秒"));
    }

    @Test
    void namesTheAddressOfTheConsoleOnlyIfItWasBuilt() {
        assertThat(text(Readiness.ALWAYS, true).english())
                .contains("console http://127.0.0.1:1/\n");
        assertThat(text(Readiness.ALWAYS, false).english())
                .contains("console none")
                .doesNotContain("127.0.0.1");
    }

    private static Phrase text(Readiness readiness) {
        return text(readiness, true);
    }

    private static Phrase text(Readiness readiness, boolean hasConsole) {
        return new Banner(
                        Settings.standard(),
                        new AdvertisedEndpoints("", "a", 1, 2),
                        Optional.empty(),
                        new Banner.Folders(Path.of("data"), Path.of("logs")),
                        Optional.of("db:3306/nacos"),
                        readiness,
                        hasConsole)
                .text();
    }
}
