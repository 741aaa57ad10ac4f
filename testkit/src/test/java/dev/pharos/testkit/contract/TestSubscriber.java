package dev.pharos.testkit.contract;

import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import java.io.IOException;
import java.util.List;

/** A subscribed client, together with its push channel inside the node. */
interface TestSubscriber {
    PushChannel delivery();

    /** Returns the node. */
    PushChannelFixture fixture();

    /** Returns a change of its subject to a state, which is the current one from now on. */
    default ChangeEvent notice(int state, ChangeEvent.Acknowledgement acknowledgement) {
        return fixture().serviceChanged(state, acknowledgement);
    }

    /** Returns the states that the client has received, in order. */
    List<Integer> received();

    /** Returns whether it stays subscribed after a change. */
    default boolean staysSubscribed() {
        return true;
    }

    /** Sets whether it acknowledges pushes from now on. */
    void acknowledges(boolean wanted);

    /** Ends the client. */
    void leave() throws IOException;
}
