package dev.pharos.server.bootstrap.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostAddressDetectorTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1 ::1 fe80::1%2 fd00::5%2, [fd00:0:0:0:0:0:0:5]:8848",
        "fd00::5 169.254.0.1 10.0.0.2 10.0.0.1, 10.0.0.2:8848"
    })
    void prefersIpv4ButWorksWithoutIt(String machine, String announced) {
        String host =
                HostAddressDetector.choose(
                        Stream.of(machine.split(" ")).map(InetAddress::ofLiteral));

        assertThat(new AdvertisedEndpoints("", host, 8848, 9848).http()).isEqualTo(announced);
    }
}
