package dev.pharos.server.api.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.dns.DnsOpCode;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A received DNS query.
 *
 * <p>This class parses the question section itself, because Netty's decoder changes the queried
 * name (see decision 0027). Netty parses the records after the question.
 *
 * @param question the question, or empty if the query does not have exactly one question
 * @param isWellFormed whether the records after the question are valid
 */
record Query(
        int id, int flags, Optional<Question> question, Optional<Edns> edns, boolean isWellFormed) {
    static final int HEADER_BYTES = 12;

    private static final int RESPONSE = 0x8000;
    private static final int LABEL_MAX_BYTES = 63;
    private static final int NAME_MAX_BYTES = 255;

    /**
     * The maximum number of records in a query, which limits the work of decoding their names. Real
     * queries have only an OPT record and perhaps a signature.
     */
    private static final int RECORDS_MAX = 8;

    /**
     * The question of a query.
     *
     * @param labels the labels of the name, normalized by {@link Labels}
     * @param sent the original bytes of the question. The response repeats them, because resolvers
     *     check that the letter case is unchanged.
     */
    record Question(List<String> labels, DnsRecordType type, int dnsClass, ByteBuf sent) {}

    /** The contents of an OPT record, as defined in RFC 6891, section 6.1.3. */
    record Edns(int payloadBytes, int version, int flags) {
        static Edns of(DnsRecord opt) {
            int ttl = (int) opt.timeToLive();
            return new Edns(opt.dnsClass(), (ttl >> 16) & 0xff, ttl & 0xffff);
        }
    }

    /**
     * Parses a query. The result refers to the message buffer, so it is valid only until the buffer
     * is released.
     *
     * <p>The result is empty if the message is a response or its questions cannot be parsed. Such a
     * message must not be answered. Its sender may be another server that also answers every
     * message, and the two servers would then reply to each other forever.
     */
    static Optional<Query> read(ByteBuf message) {
        // Uses a slice so that the message starts at index 0. Pointers in compressed DNS names are
        // offsets from the start of the message.
        ByteBuf in = message.slice();
        if (!in.isReadable(HEADER_BYTES) || (in.getUnsignedShort(2) & RESPONSE) != 0) {
            return Optional.empty();
        }
        int id = in.readUnsignedShort();
        int flags = in.readUnsignedShort();
        int questions = in.readUnsignedShort();
        int records = in.readUnsignedShort() + in.readUnsignedShort() + in.readUnsignedShort();
        Optional<Question> question = Optional.empty();
        for (int i = 0; i < questions; i++) {
            question = readQuestion(in);
            if (question.isEmpty()) {
                return Optional.empty();
            }
        }
        List<Edns> options = new ArrayList<>(1);
        boolean isWellFormed = readRecords(in, records, options) && options.size() <= 1;
        return Optional.of(
                new Query(
                        id,
                        flags,
                        questions == 1 ? question : Optional.empty(),
                        options.isEmpty() ? Optional.empty() : Optional.of(options.getFirst()),
                        isWellFormed));
    }

    DnsOpCode opCode() {
        return DnsOpCode.valueOf((flags >> 11) & 0xf);
    }

    /**
     * Parses a question. The result is empty if the question is malformed or its name is
     * compressed. The first name in a message cannot be compressed, because there is no earlier
     * name to point to.
     */
    private static Optional<Question> readQuestion(ByteBuf in) {
        int start = in.readerIndex();
        List<String> labels = new ArrayList<>();
        while (in.isReadable() && in.readerIndex() - start < NAME_MAX_BYTES) {
            int length = in.readUnsignedByte();
            if (length > LABEL_MAX_BYTES || !in.isReadable(length + 2 * Short.BYTES)) {
                break;
            }
            if (length == 0) {
                DnsRecordType type = DnsRecordType.valueOf(in.readUnsignedShort());
                int dnsClass = in.readUnsignedShort();
                ByteBuf sent = in.slice(start, in.readerIndex() - start);
                return Optional.of(new Question(labels, type, dnsClass, sent));
            }
            labels.add(Labels.of(ByteBufUtil.getBytes(in.readSlice(length))));
        }
        return Optional.empty();
    }

    /** Adds the OPT records to {@code options}, and returns whether all records are valid. */
    private static boolean readRecords(ByteBuf in, int count, List<Edns> options) {
        if (count > RECORDS_MAX) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            DnsRecord record;
            try {
                record = DnsRecordDecoder.DEFAULT.decodeRecord(in);
            } catch (Exception _) {
                // Netty throws several types of exception for invalid names, such as pointer loops.
                return false;
            }
            if (record == null) {
                return false;
            }
            ReferenceCountUtil.release(record); // The data of the record is not needed.
            if (record.type().equals(DnsRecordType.OPT)) {
                options.add(Edns.of(record));
                if (!record.name().equals(".")) {
                    return false;
                }
            }
        }
        return true;
    }
}
