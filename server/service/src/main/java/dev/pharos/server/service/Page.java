package dev.pharos.server.service;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.function.Function;

/** One page of a list. */
public record Page<T>(
        @JsonProperty("totalCount") long total,
        @JsonProperty("pageNumber") long number,
        @JsonProperty("pagesAvailable") long pages,
        @JsonProperty("pageItems") List<T> items) {
    public Page {
        items = List.copyOf(items);
    }

    /**
     * The page that a caller requests. The page size needs no upper limit, because memory is
     * allocated only for the items that exist.
     *
     * @param number the page number, starting at 1
     * @param size the number of items on a page, or 0 to request an empty page
     */
    public record Request(long number, long size) {
        /** Throws an {@code Invalid} fault if the number is less than 1 or the size is negative. */
        public Request {
            require("pageNo", number, 1);
            require("pageSize", size, 0);
        }

        /**
         * Creates a request for at least one item. Throws an {@code Invalid} fault if the number or
         * the size is less than 1.
         */
        public static Request of(long number, long size) {
            require("pageNo", number, 1);
            require("pageSize", size, 1);
            return new Request(number, size);
        }

        /** Returns the number of items up to the end of this page. It is at most 2^31 - 1. */
        public long end() {
            return (long) Math.min((double) number * size, Integer.MAX_VALUE);
        }

        private static void require(String field, long value, int least) {
            if (value < least) {
                throw FaultException.invalid(
                        field,
                        Long.toString(value),
                        new Phrase("{least} or more").with("least", least));
            }
        }
    }

    /** Returns the requested page of {@code all}. A page after the end of the list is empty. */
    public static <T> Page<T> of(List<T> all, Request page) {
        long pages = page.size() == 0 ? 0 : Math.ceilDiv(all.size(), page.size());
        long from = page.number() > pages ? all.size() : (page.number() - 1) * page.size();
        long to = from + Math.min(page.size(), all.size() - from);
        return new Page<>(all.size(), page.number(), pages, all.subList((int) from, (int) to));
    }

    /** Works like {@link #of}, for a list of which only the first items are loaded. */
    public static <T> Page<T> ofFirst(List<T> first, long total, Request page) {
        long pages = page.size() == 0 ? 0 : Math.ceilDiv(total, page.size());
        return new Page<>(total, page.number(), pages, of(first, page).items());
    }

    /** Returns the same page with converted items. */
    public <R> Page<R> map(Function<T, R> convert) {
        return new Page<>(total, number, pages, items.stream().map(convert).toList());
    }
}
