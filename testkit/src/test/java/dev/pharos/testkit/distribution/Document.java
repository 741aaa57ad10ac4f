package dev.pharos.testkit.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** A document in YAML or JSON, or a part of one. A missing part is an empty list. */
record Document(Object value) {
    static List<Document> all(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        Iterable<Object> all = new Yaml(options).loadAll(text);
        return StreamSupport.stream(all.spliterator(), false)
                .filter(Objects::nonNull)
                .map(Document::new)
                .toList();
    }

    static Document of(String text) {
        return all(text).getFirst();
    }

    static Document read(Path file) throws IOException {
        return of(Files.readString(file));
    }

    Document at(String... keys) {
        Object part = value;
        for (String key : keys) {
            Object inner = part instanceof Map<?, ?> map ? map.get(key) : null;
            part = inner == null ? List.of() : inner;
        }
        return new Document(part);
    }

    boolean has(String... keys) {
        return !at(keys).value.equals(List.of());
    }

    /** Fails: when the part is missing. */
    String text(String... keys) {
        if (!has(keys)) {
            throw new AssertionError("no " + String.join(".", keys) + " in " + value);
        }
        return at(keys).value.toString();
    }

    List<Document> items(String... keys) {
        return ((List<?>) at(keys).value).stream().map(Document::new).toList();
    }

    List<String> texts(String... keys) {
        return items(keys).stream().map(item -> item.value.toString()).toList();
    }

    Map<String, String> textMap(String... keys) {
        Map<String, String> texts = new LinkedHashMap<>();
        if (at(keys).value instanceof Map<?, ?> map) {
            map.forEach((key, text) -> texts.put(key.toString(), text.toString()));
        }
        return texts;
    }

    /** Returns the item of this list that has this {@code name}. */
    Document named(String name) {
        return items().stream()
                .filter(item -> item.text("name").equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name + " in " + value));
    }
}
