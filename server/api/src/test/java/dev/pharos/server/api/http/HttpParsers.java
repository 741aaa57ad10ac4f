package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.fixtures.Parser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Parsers of request targets, forms and multipart bodies. */
public final class HttpParsers {
    /** The first line is the content type. */
    private static final String MULTIPART =
            """
            multipart/form-data; boundary="X"; charset=GBK
            --X\r
            Content-Disposition: form-data; name="dataId"\r
            \r
            中\r
            --X\r
            Content-Disposition: form-data; name=file; filename="a\\"b.zip"\r
            Content-Type: application/zip\r
            \r
            PK\r
            --X--\
            """;

    private HttpParsers() {}

    public static List<Parser> all() {
        return List.of(
                Parser.of(
                                "request-target",
                                HttpParsers::target,
                                Parser.utf8(
                                        "/nacos/v1/cs/configs?dataId=a%20b&group=%E4%B8%AD+x&tag",
                                        "http://node:8848/nacos/%61/b.c?=&dataId"))
                        .refusingWith(FaultException.class),
                Parser.of(
                                "form",
                                HttpParsers::form,
                                Parser.utf8(
                                        "dataId=a+b&content=%E4%B8%AD文&dataId=",
                                        "group=%D6%D0%CE%C4&%61"))
                        .refusingWith(FaultException.class),
                Parser.of("multipart", HttpParsers::multipart, Parser.utf8(MULTIPART))
                        .refusingWith(FaultException.class));
    }

    private static void target(byte[] uri) {
        RequestTarget target = RequestTarget.parse("GET", new String(uri, ISO_8859_1));
        read(new RequestParameters.Form(target.queryBytes(), UTF_8, true));
    }

    private static void form(byte[] body) {
        read(new RequestParameters.Form(body, FormCharset.of("form; charset=GBK", body), false));
    }

    private static void multipart(byte[] input) {
        String text = new String(input, ISO_8859_1);
        int body = text.indexOf('\n') + 1;
        read(
                new RequestParameters.Multipart(
                        text.substring(0, body).strip(),
                        Arrays.copyOfRange(input, body, input.length)));
    }

    /** Reads a few names, as an endpoint does: values are decoded only then. */
    private static void read(RequestParameters parameters) {
        Set<String> names = new LinkedHashSet<>();
        parameters.names(names);
        for (String name : names.stream().limit(8).toList()) {
            parameters.all(name, new ArrayList<>());
        }
    }
}
