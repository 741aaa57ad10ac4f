package dev.pharos.server.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PendingHandshakesTest {
    private static final String LISTED = "10.0.0.1";

    private final PendingHandshakes pending =
            new PendingHandshakes(address -> address.getHostAddress().equals(LISTED));

    @Test
    void replacesConnectionsOfTheSameAddressFirst() {
        Channel other = connect("10.0.1.1");
        List<Channel> many = connect("10.0.1.2", PendingHandshakes.WAITING_OF_ADDRESS_MAX);
        Channel last = connect("10.0.1.2");

        assertThat(other.isOpen()).isTrue();
        assertThat(many.getFirst().isOpen()).isFalse();
        assertThat(many.subList(1, many.size())).allMatch(Channel::isOpen);
        assertThat(last.isOpen()).isTrue();
    }

    @Test
    void keepsExpectedConnectionsWhenStrangersFillThePlaces() {
        Channel listed = connect(LISTED);
        List<Channel> strangers = new ArrayList<>();
        for (int i = 0; i < 4 * PendingHandshakes.WAITING_MAX; i++) {
            strangers.add(connect("10.1." + i / 200 + "." + i % 200));
        }

        assertThat(listed.isOpen()).isTrue();
        assertThat(strangers)
                .filteredOn(Channel::isOpen)
                .hasSize(PendingHandshakes.WAITING_MAX - 1);
        assertThat(strangers.getLast().isOpen()).isTrue();
    }

    @Test
    void freesThePlaceOfAConnectionThatLeft() {
        List<Channel> authenticated = connect("10.0.1.1", PendingHandshakes.WAITING_OF_ADDRESS_MAX);
        authenticated.forEach(pending::remove);
        connect("10.0.1.1", PendingHandshakes.WAITING_OF_ADDRESS_MAX);

        assertThat(authenticated).allMatch(Channel::isOpen);
    }

    private List<Channel> connect(String address, int times) {
        List<Channel> channels = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            channels.add(connect(address));
        }
        return channels;
    }

    private Channel connect(String address) {
        EmbeddedChannel channel = new EmbeddedChannel();
        try {
            pending.add(channel, InetAddress.getByName(address));
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
        return channel;
    }
}
