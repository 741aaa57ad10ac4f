package dev.pharos.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

final class IpAddressesTest {
    @Test
    void agreesWithTheJdk() {
        for (String text :
                List.of(
                        "::",
                        "::1",
                        "[::1]",
                        "FD00::",
                        "fd00:0001::0a",
                        "1:2:3:4:5:6:7::",
                        "1:2:3:4:5:6:7:8",
                        "::ffff:127.0.1.255",
                        "::FFFF:7f00:1",
                        "64:ff9b::1.2.3.4",
                        "127.0.0.1")) {
            assertThat(IpAddresses.canonical(text))
                    .isEqualTo(InetAddress.ofLiteral(text).getHostAddress());
        }
    }

    @Test
    void ignoresTheZone() {
        assertThat(IpAddresses.same("fe80::1", "fe80:0:0:0:0:0:0:1%eth0")).isTrue();
    }

    @Test
    void keepsOtherTexts() {
        for (String text :
                List.of(
                        "",
                        ":",
                        ":::",
                        "%:",
                        "25%",
                        "Host:80",
                        "1::2::3",
                        "[::1]:80",
                        "::12345",
                        "::1.2.3.256",
                        "1.2.3.4::",
                        "1:2:3:4::5:6:7:8")) {
            assertThat(IpAddresses.canonical(text)).isEqualTo(text);
        }
    }
}
