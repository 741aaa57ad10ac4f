package dev.pharos.server.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the texts that a node stores in English, such as the entries of the audit trail. The
 * translations are in {@code console/src/i18n/stored.zh.txt}, which the build copies into the jar.
 */
public final class StoredTexts {
    private static final Pattern OF_REQUEST = Pattern.compile("change request (\\d+): (.+)");
    private static final Pattern MORE = Pattern.compile(" and (\\d+) more(?=$|。)");
    private static final Pattern INSTANCES = Pattern.compile("的实例 (\\d+) of them ?");
    private static final Pattern SAVED_LINK =
            Pattern.compile(
                    "(add|change)-link name=(\\S+) to=(\\S+)(?: login=(.+?))? instances=(\\w+)"
                            + " configurations=(\\w+)(?: namespaces=\\[(.*?)])?"
                            + "(?: services=\\[(.*?)])?( fallback=true)?(?: local-user=(.+?))?"
                            + "( send-secrets=true)?");
    private static final Map<String, String> DIRECTIONS =
            Map.of("BOTH", "双向复制", "FROM", "从对端复制", "TO", "复制到对端", "NONE", "不复制");

    private final List<Sentence> sentences = new ArrayList<>();

    private record Sentence(Pattern english, String chinese) {}

    /** Reads the translations. */
    public StoredTexts() {
        try (InputStream in =
                requireNonNull(StoredTexts.class.getResourceAsStream("stored.zh.txt"))) {
            List<String> lines =
                    new String(in.readAllBytes(), UTF_8)
                            .lines()
                            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                            .toList();
            for (int i = 0; i < lines.size(); i += 2) {
                sentences.add(
                        new Sentence(Pattern.compile("^" + lines.get(i) + "$"), lines.get(i + 1)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a stored text in both languages. An unknown text stays English. */
    public Phrase translate(String english) {
        return new Phrase(english, chinese(english).orElse(english));
    }

    /** Returns the stored reason of a failure in both languages. An unknown reason is quoted. */
    public Phrase translateReason(String english) {
        return chinese(english)
                .map(text -> new Phrase(english, text))
                .orElseGet(() -> ForeignText.of(english));
    }

    private Optional<String> chinese(String english) {
        Matcher request = OF_REQUEST.matcher(english);
        if (request.matches()) {
            return chinese(request.group(2)).map(text -> "变更单 #" + request.group(1) + "：" + text);
        }
        for (Sentence sentence : sentences) {
            Matcher matcher = sentence.english().matcher(english);
            if (matcher.matches()) {
                String text = matcher.replaceFirst(sentence.chinese());
                String counted = INSTANCES.matcher(text).replaceFirst("的 $1 个实例");
                return Optional.of(MORE.matcher(counted).replaceFirst(" 以及另外 $1 个"));
            }
        }
        return Optional.of(SAVED_LINK.matcher(english))
                .filter(Matcher::matches)
                .map(StoredTexts::savedLink);
    }

    /** Translates the entry of an added or changed link, which has several optional parts. */
    private static String savedLink(Matcher link) {
        return (link.group(1).equals("add") ? "添加链接 " : "修改链接 ")
                + link.group(2)
                + "："
                + link.group(3)
                + part(link, 4, "，对端用户 %s")
                + "，实例"
                + DIRECTIONS.getOrDefault(link.group(5), link.group(5))
                + "，配置"
                + DIRECTIONS.getOrDefault(link.group(6), link.group(6))
                + part(link, 7, "，命名空间 %s")
                + part(link, 8, "，服务 %s")
                + part(link, 9, "，副本仅作后备")
                + part(link, 10, "，本集群用户 %s")
                + part(link, 11, "，发送加密存储的配置");
    }

    private static String part(Matcher link, int group, String text) {
        String value = link.group(group);
        return value == null ? "" : text.replace("%s", value);
    }
}
