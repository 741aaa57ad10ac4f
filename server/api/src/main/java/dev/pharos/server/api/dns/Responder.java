package dev.pharos.server.api.dns;

import dev.pharos.server.api.dns.Answer.Result;
import dev.pharos.server.api.dns.Query.Edns;
import dev.pharos.server.api.dns.Query.Question;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.dns.DnsOpCode;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Builds the response to a DNS query, as defined in RFC 1035 and RFC 6891. Thread-safe. Never
 * blocks.
 *
 * @param isTrusted tests whether a caller's address is in the trusted networks
 * @param meter the consumer that counts the result of each message
 */
record Responder(Zone zone, Predicate<InetAddress> isTrusted, Consumer<String> meter) {
    /** The metric label for a message that gets no response. */
    static final String DROPPED = "DROPPED";

    private static final int UDP_BYTES = 512;

    /** The largest datagram size that IPv6 can always carry without fragmentation. */
    private static final int EDNS_MAX_BYTES = 1232;

    private static final int TCP_MAX_BYTES = 65_535;
    private static final int OPT_BYTES = 11;

    private static final int RESPONSE = 0x8000;
    private static final int AUTHORITATIVE = 0x0400;
    private static final int TRUNCATED = 0x0200;

    /**
     * The header bits that a response copies from its query. These are the opcode and the flags RD
     * and CD.
     */
    private static final int REPEATED_FLAGS = 0x7910;

    private static final int DNSSEC_OK = 0x8000;

    /** Returns the response to a message. The result is empty if the message is dropped. */
    Optional<ByteBuf> respond(
            ByteBuf message, InetAddress from, boolean isUdp, ByteBufAllocator allocator) {
        Optional<Query> query = Query.read(message);
        Optional<Answer> known =
                query.flatMap(
                        one ->
                                isTrusted.test(from)
                                        ? answer(one)
                                        : Optional.of(Answer.of(Result.REFUSED)));
        // Drops a UDP query if this node's data is too stale or incomplete to answer. The client
        // then times out and tries another node. Answering SERVFAIL would be faster, but nginx does
        // not try another node after a SERVFAIL.
        if (query.isEmpty() || (known.isEmpty() && isUdp)) {
            meter.accept(DROPPED);
            return Optional.empty();
        }
        Answer answer = known.orElseGet(() -> Answer.of(Result.SERVFAIL));
        meter.accept(answer.result().name());
        return Optional.of(write(query.get(), answer, isUdp, allocator.buffer(UDP_BYTES)));
    }

    private Optional<Answer> answer(Query query) {
        Optional<Result> refusal = refusal(query);
        if (refusal.isPresent()) {
            return refusal.map(Answer::of);
        }
        Question question = query.question().orElseThrow();
        return zone.answer(question.labels(), question.type());
    }

    private static Optional<Result> refusal(Query query) {
        if (!query.opCode().equals(DnsOpCode.QUERY)) {
            return Optional.of(Result.NOTIMP);
        }
        if (query.isWellFormed() && query.edns().filter(it -> it.version() > 0).isPresent()) {
            return Optional.of(Result.BADVERS);
        }
        if (!query.isWellFormed() || query.question().isEmpty()) {
            return Optional.of(Result.FORMERR);
        }
        Question question = query.question().get();
        DnsRecordType type = question.type();
        if (type.equals(DnsRecordType.AXFR) || type.equals(DnsRecordType.IXFR)) {
            return Optional.of(Result.NOTIMP);
        }
        return question.dnsClass() == DnsRecord.CLASS_IN
                ? Optional.empty()
                : Optional.of(Result.REFUSED);
    }

    private ByteBuf write(Query query, Answer answer, boolean isUdp, ByteBuf out) {
        Result result = answer.result();
        boolean hasEdns = query.edns().isPresent();
        int limit = (isUdp ? udpBytes(query) : TCP_MAX_BYTES) - (hasEdns ? OPT_BYTES : 0);
        out.writeZero(Query.HEADER_BYTES);
        query.question().ifPresent(question -> out.writeBytes(question.sent()));
        RecordSet set = result.isNegative() ? zone.soa() : answer.records();
        int written = append(set.records(), set.nextFirst(), limit, out);
        boolean isCut = written < set.records().size();
        // Omitting additional records does not count as truncation (RFC 2181, section 9).
        int additional = isCut ? 0 : append(set.additional(), 0, limit, out);
        query.edns().ifPresent(edns -> writeOpt(edns, result, out));

        int flags = RESPONSE | (query.flags() & REPEATED_FLAGS) | (result.code() & 0xf);
        flags |= result == Result.ANSWER || result.isNegative() ? AUTHORITATIVE : 0;
        // Set the truncation flag only for UDP. The flag tells the client to retry over TCP, so it
        // is useless in a TCP response.
        flags |= isCut && isUdp ? TRUNCATED : 0;
        int end = out.writerIndex();
        return out.writerIndex(0)
                .writeShort(query.id())
                .writeShort(flags)
                .writeShort(query.question().isPresent() ? 1 : 0)
                .writeShort(result.isNegative() ? 0 : written)
                .writeShort(result.isNegative() ? written : 0)
                .writeShort(additional + (hasEdns ? 1 : 0))
                .writerIndex(end);
    }

    private static int udpBytes(Query query) {
        return Math.clamp(
                query.edns().map(Edns::payloadBytes).orElse(0), UDP_BYTES, EDNS_MAX_BYTES);
    }

    /**
     * Appends as many records as fit, and returns how many were appended. Starts at index {@code
     * first}, and continues at index 0 after the last record.
     */
    private static int append(List<byte[]> records, int first, int limit, ByteBuf out) {
        for (int count = 0; count < records.size(); count++) {
            byte[] record = records.get((first + count) % records.size());
            if (out.writerIndex() + record.length > limit) {
                return count;
            }
            out.writeBytes(record);
        }
        return records.size();
    }

    private static void writeOpt(Edns asked, Result result, ByteBuf out) {
        out.writeByte(0) // The name is the root domain.
                .writeShort(DnsRecordType.OPT.intValue())
                .writeShort(EDNS_MAX_BYTES)
                .writeByte(result.code() >> 4)
                .writeByte(0) // The EDNS version is 0.
                .writeShort(asked.flags() & DNSSEC_OK)
                .writeShort(0); // There are no options.
    }
}
