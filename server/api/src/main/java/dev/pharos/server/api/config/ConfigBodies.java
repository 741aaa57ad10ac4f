package dev.pharos.server.api.config;

import dev.pharos.core.config.Configuration;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.WrittenBody;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.json.config.ConfigJson;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Creates responses that contain many configurations.
 *
 * <p>A long response is streamed while the client reads it. Without streaming, a few long responses
 * could fill the heap, and encoding them would block an event loop.
 *
 * @param tasks the executor for work that may block
 */
public record ConfigBodies(Executor tasks) {
    private static final int WHOLE_MAX_CHARACTERS = 1 << 20;

    /** The typical number of characters in a configuration's JSON, without the content. */
    private static final long METADATA_CHARACTERS = 150;

    /**
     * Returns a page of configurations with their contents.
     *
     * @param members writes the JSON fields of one configuration
     */
    public HttpResponse page(
            HttpCall call,
            Page<Configuration> page,
            BiConsumer<JsonWriter, Configuration> members) {
        return json(
                call, characters(page.items()), json -> Results.pageMembers(json, page, members));
    }

    /** Returns a page of configurations without their contents. */
    public HttpResponse pageWithoutContents(HttpCall call, Page<Configuration> page) {
        long characters = METADATA_CHARACTERS * page.items().size();
        BiConsumer<JsonWriter, Configuration> members = ConfigJson::searchResultWithoutContent;
        return json(call, characters, json -> Results.pageMembers(json, page, members));
    }

    /**
     * Returns a message in the envelope of the APIs v2 and v3.
     *
     * @param aboutCharacters the estimated length, which decides whether the response is streamed
     */
    public HttpResponse result(HttpCall call, long aboutCharacters, Record message) {
        return json(
                call,
                aboutCharacters,
                json -> ResultCode.SUCCESS.write(json).message("data", message));
    }

    /**
     * Returns a response with an archive of configurations. The argument {@code content} writes the
     * archive.
     */
    public HttpResponse archive(
            HttpCall call, List<Configuration> configs, WrittenBody.Content content) {
        return response(call, characters(configs), "application/octet-stream", content);
    }

    private HttpResponse json(HttpCall call, long characters, Consumer<JsonWriter> members) {
        return response(
                call, characters, "application/json", out -> JsonWriter.object(out, members));
    }

    private HttpResponse response(
            HttpCall call, long aboutCharacters, String contentType, WrittenBody.Content content) {
        if (aboutCharacters > WHOLE_MAX_CHARACTERS) {
            return HttpResponse.of(contentType, WrittenBody.start(call, tasks, content));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            content.writeTo(bytes);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return HttpResponse.of(200, contentType, bytes.toByteArray());
    }

    private static long characters(List<Configuration> configs) {
        return configs.stream()
                .mapToLong(config -> METADATA_CHARACTERS + config.content().text().length())
                .sum();
    }
}
