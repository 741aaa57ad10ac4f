package dev.pharos.server.api.config;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.ListenedConfig;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The wire format of long polls. Requests and responses have one line for each configuration. */
final class ListenRequest {
    private static final char FIELD = 2;
    private static final char LINE = 1;
    private static final int LINES_MAX = 10_000;
    private static final int FIELDS_MAX = 4;

    static final Phrase EXPECTED =
            new Phrase(
                            "entries of the form dataId ^B group ^B md5 [^B namespace] ^A, where ^A"
                                    + " and ^B are the bytes 1 and 2; at most {max} entries")
                    .with("max", LINES_MAX);

    private ListenRequest() {}

    /**
     * Parses the value of {@code Listening-Configs}. Clients URL-encode this value twice, so it is
     * decoded once more here. An unterminated last line is ignored.
     *
     * <p>Fails with {@code Invalid} if the value is malformed or has too many lines.
     */
    static List<ListenedConfig> parse(String value) {
        String text = decode(value);
        if (text.indexOf(FIELD) < 0) {
            throw invalid(value);
        }
        List<ListenedConfig> lines = new ArrayList<>();
        int from = 0;
        for (int end = text.indexOf(LINE); end >= 0; end = text.indexOf(LINE, from)) {
            lines.add(line(text.substring(from, end)));
            from = end + 1;
            if (lines.size() > LINES_MAX) {
                throw invalid(new Phrase("{count} lines").with("count", lines.size()));
            }
        }
        return lines;
    }

    /** Encodes the response that names the changed configurations. */
    static String encode(Collection<ListenedConfig> changed) {
        StringBuilder text = new StringBuilder();
        for (ListenedConfig line : changed) {
            text.append(line.dataId()).append(FIELD).append(line.group());
            line.tenant()
                    .filter(tenant -> !tenant.isBlank())
                    .ifPresent(tenant -> text.append(FIELD).append(tenant));
            text.append(LINE);
        }
        return URLEncoder.encode(text.toString(), StandardCharsets.UTF_8) + "\n";
    }

    /**
     * Encodes the list of changed configurations for the oldest Nacos clients, which support
     * neither namespaces nor URL encoding.
     */
    static String plain(Collection<ListenedConfig> changed) {
        StringBuilder text = new StringBuilder();
        for (ListenedConfig line : changed) {
            text.append(line.dataId()).append(':').append(line.group()).append(';');
        }
        return text.toString();
    }

    private static ListenedConfig line(String text) {
        String[] fields = text.split(String.valueOf(FIELD), FIELDS_MAX + 1);
        if (fields.length > FIELDS_MAX
                || fields[0].isBlank()
                || text.length() > ListenedConfig.LENGTH_MAX) {
            throw invalid(text);
        }
        return ListenedConfig.of(
                fields[0],
                fields.length > 1 ? fields[1] : "",
                fields.length > 3 ? Optional.of(fields[3]) : Optional.empty(),
                fields.length > 2 ? fields[2] : "");
    }

    private static String decode(String value) {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw invalid(value);
        }
    }

    private static FaultException invalid(Object value) {
        return FaultException.invalid("Listening-Configs", value, EXPECTED);
    }
}
