package dev.pharos.server.api.dns;

import io.netty.handler.codec.dns.DnsResponseCode;

/** The answer to a DNS query. It has records only if the result is {@code ANSWER}. */
record Answer(Result result, RecordSet records) {
    /** The kinds of answers. The names of these constants are used as metric labels. */
    enum Result {
        ANSWER(DnsResponseCode.NOERROR),
        /**
         * The name has no records of the requested type, but the name or one of its subdomains
         * exists.
         */
        NODATA(DnsResponseCode.NOERROR),
        NXDOMAIN(DnsResponseCode.NXDOMAIN),
        SERVFAIL(DnsResponseCode.SERVFAIL),
        REFUSED(DnsResponseCode.REFUSED),
        NOTIMP(DnsResponseCode.NOTIMP),
        FORMERR(DnsResponseCode.FORMERR),
        BADVERS(DnsResponseCode.BADVERS_OR_BADSIG);

        private final int code;

        Result(DnsResponseCode code) {
            this.code = code.intValue();
        }

        int code() {
            return code;
        }

        boolean isNegative() {
            return this == NODATA || this == NXDOMAIN;
        }
    }

    static Answer of(Result result) {
        return new Answer(result, RecordSet.EMPTY);
    }

    static Answer of(RecordSet records) {
        return new Answer(records.isEmpty() ? Result.NODATA : Result.ANSWER, records);
    }
}
