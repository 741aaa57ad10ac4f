package dev.pharos.server.cluster.report;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;

/** A sign that a listed node is running, although it has no working connection with this node. */
public sealed interface SignOfLife {
    /** Returns the text that replaces the error of the connection in messages. */
    Phrase phrase();

    /** The node answers on its HTTP port, and runs standalone. */
    record Standalone() implements SignOfLife {
        @Override
        public Phrase phrase() {
            return new Phrase("it runs standalone");
        }
    }

    /** The node answers on its HTTP port, and runs in cluster mode. */
    record Running(int peerPort) implements SignOfLife {
        @Override
        public Phrase phrase() {
            return new Phrase("it answers over HTTP, but not on its peer port {port}")
                    .with("port", peerPort);
        }
    }

    /** The node accepts the connection of this node, but opens no connection to this node. */
    record OneWay() implements SignOfLife {
        @Override
        public Phrase phrase() {
            return new Phrase("it is running, but does not connect to this node");
        }
    }

    /** The node that had this entry now has another address. */
    record Moved(NodeAddress address) implements SignOfLife {
        @Override
        public Phrase phrase() {
            return new Phrase("it has moved to {address}").with("address", address);
        }
    }
}
