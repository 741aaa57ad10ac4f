package dev.pharos.server.api.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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
}
