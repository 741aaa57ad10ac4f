package dev.pharos.server.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AllowedNetworksTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"127.0.0.1", "10.1.2.3", "169.253.255.255", "223.255.0.1", "::1", "fd00::1"})
    void allowsUnicastAddressesByDefault(String address) {
        assertThat(allows(AllowedNetworks.STANDARD, address)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "169.254.0.1",
                "::ffff:169.254.0.1",
                "224.0.0.1",
                "239.255.255.250",
                "fe80::1",
                "febf::1",
                "ff02::1"
            })
    void leavesOutLinkLocalAndMulticastByDefault(String address) {
        assertThat(allows(AllowedNetworks.STANDARD, address)).isFalse();
    }

    @Test
    void letsTheSmallestNetworkDecide() {
        String networks = "10.1.2.3, !10.1.0.0/17  10.0.0.0/8,";
        assertThat(allows(networks, "10.1.128.0")).isTrue();
        assertThat(allows(networks, "10.1.127.255")).isFalse();
        assertThat(allows(networks, "10.1.2.3")).isTrue();
        assertThat(allows(networks, "11.0.0.0")).isFalse();
        assertThat(allows(networks, "::1")).isFalse();
        assertThat(allows("10.0.0.0/8,!10.0.0.0/8", "10.0.0.1")).isFalse();
    }

    @Test
    void allowsNothingWithAnEmptyList() {
        assertThat(allows("", "127.0.0.1")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.1/16",
                "10.0.0.0/33",
                "10.0.0.0/",
                "10.0.0.*",
                "localhost",
                "!",
                "::/-1"
            })
    void refusesEntriesThatAreNoNetworks(String text) {
        assertThat(AllowedNetworks.isValid(text)).isFalse();
    }

    private static boolean allows(String networks, String address) {
        return AllowedNetworks.parse(networks).contains(InetAddress.ofLiteral(address));
    }
}
