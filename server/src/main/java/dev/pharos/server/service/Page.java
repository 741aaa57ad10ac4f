package dev.pharos.server.service;

import dev.pharos.core.model.FaultException;
import java.util.List;

/** One page of a list. */
public record Page<T>(long total, long number, long pages, List<T> items) {
    public Page {
        items = List.copyOf(items);
    }

    /**
     * Requested page. Limit: none for {@code size}, because memory is only used for existing items.
     *
     * @param number counted from 1
     * @param size 0 for an empty page
     */
    public record Request(long number, long size) {
        /** Fails: {@code Invalid}. */
        public Request {
            require("pageNo", number, 1);
            require("pageSize", size, 0);
        }

        /** Requests a page that is not empty by itself. Fails: {@code Invalid}. */
        public static Request of(long number, long size) {
            require("pageNo", number, 1);
            require("pageSize", size, 1);
            return new Request(number, size);
        }

        private static void require(String field, long value, int least) {
            if (value < least) {
                throw FaultException.invalid(field, Long.toString(value), least + " or more");
            }
        }
    }

    /** Returns the requested page of {@code all}; an empty one past the end. */
    public static <T> Page<T> of(List<T> all, Request page) {
        long pages = page.size() == 0 ? 0 : Math.ceilDiv(all.size(), page.size());
        long from = page.number() > pages ? all.size() : (page.number() - 1) * page.size();
        long to = from + Math.min(page.size(), all.size() - from);
        return new Page<>(all.size(), page.number(), pages, all.subList((int) from, (int) to));
    }
}
