package dev.pharos.server.api.response;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.service.Page;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Builds responses in the envelope of the APIs v2 and v3, which has the fields {@code code}, {@code
 * message} and {@code data}.
 */
public final class Results {
    /** The data of {@link #ok}, for the declaration of an endpoint. */
    public enum Ok {
        @JsonProperty("ok")
        OK
    }

    private Results() {}

    /**
     * Returns a successful response. The function must write the field {@code data}, including its
     * name.
     */
    public static HttpResponse of(Consumer<JsonWriter> data) {
        return of(ResultCode.SUCCESS, data);
    }

    /** Returns a response with the HTTP status 200 and the given result code. */
    public static HttpResponse of(ResultCode code, Consumer<JsonWriter> data) {
        return of(200, code, code.message(), data);
    }

    /** Returns the {@code ok} response for a successful change. */
    public static HttpResponse ok() {
        return text("ok");
    }

    public static HttpResponse text(String data) {
        return of(json -> json.text("data", data));
    }

    public static HttpResponse flag(boolean data) {
        return of(json -> json.flag("data", data));
    }

    /** Returns a response without data. */
    public static HttpResponse none() {
        return of(json -> json.nullMember("data"));
    }

    public static HttpResponse object(Consumer<JsonWriter> members) {
        return of(json -> json.object("data", members));
    }

    /** Returns a list of objects. The function {@code members} writes the fields of each object. */
    public static <T> HttpResponse list(Iterable<T> items, BiConsumer<JsonWriter, T> members) {
        return of(json -> json.objects("data", items, members));
    }

    /**
     * Returns one page of a list of objects. The function {@code members} writes the fields of each
     * object.
     */
    public static <T> HttpResponse page(Page<T> page, BiConsumer<JsonWriter, T> members) {
        return object(json -> pageMembers(json, page, members));
    }

    /**
     * Writes the items of one result page, together with the page number and the total numbers of
     * items and pages.
     */
    public static <T> void pageMembers(
            JsonWriter json, Page<T> page, BiConsumer<JsonWriter, T> members) {
        json.number("totalCount", page.total())
                .number("pageNumber", page.number())
                .number("pagesAvailable", page.pages());
        json.objects("pageItems", page.items(), members);
    }

    /** Returns an error with the HTTP status 200, as some of Nacos' endpoints do. */
    public static HttpResponse failure(String message, Consumer<JsonWriter> data) {
        return of(200, ResultCode.SERVER_ERROR, message, data);
    }

    /**
     * Returns an error response. The {@code reason} explains the error, and is sent as the data. A
     * status above 500 means that the node cannot or will not do something, and not that it has
     * failed. The reason then also replaces the message "server error", because some clients show
     * only the message.
     */
    public static HttpResponse refusal(int status, ResultCode code, String reason) {
        return of(
                status,
                code,
                status > 500 ? reason : code.message(),
                json -> json.text("data", reason));
    }

    public static HttpResponse of(
            int status, ResultCode code, String message, Consumer<JsonWriter> data) {
        return ResultsV1.of(status, code.number(), message, data);
    }
}
