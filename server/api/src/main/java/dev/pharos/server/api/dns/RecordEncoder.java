package dev.pharos.server.api.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DefaultDnsRecordEncoder;
import io.netty.handler.codec.dns.DnsRecordType;

/**
 * Encodes DNS records as defined in RFC 1035 and RFC 2782. The encoded bytes do not depend on where
 * the record is placed in a response.
 */
final class RecordEncoder extends DefaultDnsRecordEncoder {
    /**
     * A placeholder for the name that the client asked for. It is encoded as a compression pointer
     * to the question section of the response.
     */
    static final String ASKED = "@.";

    private static final int POINTER_TO_QUESTION = 0xc000 | Query.HEADER_BYTES;

    /**
     * The serial number and the refresh, retry and expiry times of the SOA record. Their values do
     * not matter, because only secondary DNS servers use them, and this zone has no secondary
     * servers.
     */
    private static final int[] SOA_NUMBERS = {1, 3600, 600, 86_400};

    private final long ttlSeconds;

    RecordEncoder(long ttlSeconds) {
        this.ttlSeconds = ttlSeconds;
    }

    /** Returns an A record for an IPv4 address, or an AAAA record for an IPv6 address. */
    byte[] address(String owner, byte[] address) {
        DnsRecordType type = address.length == 4 ? DnsRecordType.A : DnsRecordType.AAAA;
        return encode(owner, type, Unpooled.wrappedBuffer(address));
    }

    byte[] srv(int weight, int port, String target) {
        ByteBuf data = Unpooled.buffer().writeShort(0).writeShort(weight).writeShort(port);
        encodeName(target, data);
        return encode(ASKED, DnsRecordType.SRV, data);
    }

    byte[] ns(String server) {
        ByteBuf data = Unpooled.buffer();
        encodeName(server, data);
        return encode(ASKED, DnsRecordType.NS, data);
    }

    /** Returns the SOA record. Its TTL also applies to negative answers, as RFC 2308 defines. */
    byte[] soa(String zone, String server) {
        ByteBuf data = Unpooled.buffer();
        encodeName(server, data);
        encodeName("hostmaster." + zone, data);
        for (int number : SOA_NUMBERS) {
            data.writeInt(number);
        }
        return encode(zone, DnsRecordType.SOA, data.writeInt((int) ttlSeconds));
    }

    private byte[] encode(String owner, DnsRecordType type, ByteBuf data) {
        ByteBuf out = Unpooled.buffer();
        try {
            encodeRecord(new DefaultDnsRawRecord(owner, type, ttlSeconds, data), out);
        } catch (Exception e) {
            throw new IllegalArgumentException("cannot encode the DNS record of " + owner, e);
        }
        return ByteBufUtil.getBytes(out);
    }

    @Override
    protected void encodeName(String name, ByteBuf out) {
        if (name.equals(ASKED)) {
            out.writeShort(POINTER_TO_QUESTION);
            return;
        }
        try {
            super.encodeName(name, out);
        } catch (Exception e) {
            throw new IllegalArgumentException("cannot encode the DNS name " + name, e);
        }
    }
}
