package dev.pharos.server.api.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IpAddressParserTest {
    @Test
    void parsesAddressesOfIpv6() {
        assertThat(IpAddressParser.parse("::1")).contains("::1");
        assertThat(IpAddressParser.parse("fd00::ffff:1.2.3.4")).contains("fd00::ffff:1.2.3.4");
        assertThat(IpAddressParser.parse("beef")).isEmpty();
    }

    /** Anybody can send such a header, and quadratic time would be hours on an event loop. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void ignoresALongRunOfColonsQuickly() {
        assertThat(IpAddressParser.parse(":".repeat(2 << 20) + "x")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, fd00:0:0:0:0:0:0:5, fd00:0:0:0:0:0:0:5",
        "127.0.1.1, 10.0.0.5, 10.0.0.5",
        "::1, 10.0.0.5, 10.0.0.5",
        "unknown, 10.0.0.5, 10.0.0.5",
        "127.0.0.7, 127.0.0.1, 127.0.0.7",
        "10.0.0.6, 10.0.0.5, 10.0.0.6"
    })
    void ignoresALoopbackAddressFromAnotherMachine(String reported, String socket, String used) {
        assertThat(IpAddressParser.reportedAddress(reported, socket)).isEqualTo(used);
    }
}
