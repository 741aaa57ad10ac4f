package dev.pharos.server.api.response;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.Page;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Responses in the envelope of the APIs v2 and v3: {@code {"code","message","data"}}. */
public final class Results {
    private Results() {}

    /** Returns a response whose {@code data} is written by {@code data}, which names it. */
    public static HttpResponse of(Consumer<JsonWriter> data) {
        return of(ResultCode.SUCCESS, data);
    }

    /** Returns a response with status 200 and a code that tells what became of the request. */
    public static HttpResponse of(ResultCode code, Consumer<JsonWriter> data) {
        return of(200, code, code.message(), data);
    }

    /** Returns the response {@code ok} to a change. */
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

    /** Returns a list of objects; {@code members} writes those of one. */
    public static <T> HttpResponse list(Iterable<T> items, BiConsumer<JsonWriter, T> members) {
        return of(json -> json.objects("data", items, members));
    }

    /** Returns one page of a list of objects; {@code members} writes those of one. */
    public static <T> HttpResponse page(Page<T> page, BiConsumer<JsonWriter, T> members) {
        return object(json -> pageMembers(json, page, members));
    }

    /** Writes the members of a page. */
    public static <T> void pageMembers(
            JsonWriter json, Page<T> page, BiConsumer<JsonWriter, T> members) {
        json.number("totalCount", page.total())
                .number("pageNumber", page.number())
                .number("pagesAvailable", page.pages());
        json.objects("pageItems", page.items(), members);
    }

    /** Returns a failure with status 200, as some endpoints of Nacos have it. */
    public static HttpResponse failure(String message, Consumer<JsonWriter> data) {
        return of(200, ResultCode.SERVER_ERROR, message, data);
    }

    /** Returns a refusal; {@code reason} names the value found and the value expected. */
    public static HttpResponse refusal(int status, ResultCode code, String reason) {
        return of(status, code, code.message(), json -> json.text("data", reason));
    }

    public static HttpResponse of(
            int status, ResultCode code, String message, Consumer<JsonWriter> data) {
        return HttpResponse.json(
                status,
                JsonWriter.object(
                        json -> {
                            json.number("code", code.number()).text("message", message);
                            data.accept(json);
                        }));
    }
}
