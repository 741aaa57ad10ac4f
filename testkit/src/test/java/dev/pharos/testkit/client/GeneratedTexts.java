package dev.pharos.testkit.client;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates contents of configurations: documents as people write them, often with a typo. */
final class GeneratedTexts {
    private static final List<String> TYPOS =
            words(
                    "\t¦\t¦\t¦ ¦\n¦\r\n¦\r¦\f¦\u00a0¦\u3000¦\u0085¦\u2028¦\ufeff¦"
                            + "\u0007¦配¦：¦:¦,¦#¦!¦-¦\"¦'¦\\¦\\u¦{¦}¦[¦]¦&¦*¦@¦%¦<¦>¦?¦=¦/¦0");
    private static final List<String> YAML_KEYS =
            words(
                    "a¦b¦c¦d¦e¦name¦port¦shop.limit¦pool-size¦配置¦'a'¦\"[x.y]\"¦on¦yes¦"
                            + "no¦y¦404¦0x194¦1.5¦null¦2026-01-01¦/api/**");
    private static final List<String> YAML_VALUES =
            words(
                    "9¦text¦two words¦true¦off¦~¦¦0755¦089¦0x_¦1_000¦1:30¦1e3¦.inf¦._¦"
                            + "2026-13-45¦${X:1}¦http://host:80/a#b¦'it''s'¦\"a\\tb\"¦\"a\\/b\"¦"
                            + "\"C:\\users\"¦\"\\u4e2d\"¦🚀¦1 # why¦[]¦{}¦[1, b]¦{a: 1}¦{{name}}¦"
                            + "@name@¦*¦=¦<<¦!custom x¦!!str 1¦!!int x¦!!binary aGk=¦"
                            + "!!set {a, b}¦!!java.net.URL x¦&v 1¦*v¦*m");
    private static final List<String> JSON_VALUES =
            words(
                    "9¦-2.5e3¦true¦null¦\"text\"¦\"配置\"¦\"\\u4e2d\\n\"¦\"//\"¦[]¦{}¦1¦"
                            + "2¦3¦09¦NaN¦'a'¦\"C:\\users\"");
    private static final List<String> JSON_GAPS = words("¦¦ ¦ ¦\n¦\t¦ // why\n¦/* why */");
    private static final List<String> PROPERTY_LINES =
            words(
                    "a=1¦b: 2¦c 3¦no-value¦¦  d = 配置¦e=\\u4e2d¦f=C:\\\\users¦"
                            + "g=C:\\temp¦h=C:\\users¦i=one,\\¦\\¦list[]=a,b¦# why¦# C:\\users¦"
                            + " ! C:\\users¦# end\\¦#---");
    private static final List<String> XML_HEADS =
            words(
                    "¦¦¦<?xml version='1.0'?>\n¦<?xml version='1.0' encoding='UTF-8'?>¦"
                            + "<?xml version='1.0' encoding='GBK'?>¦"
                            + "<?xml version='1.0' encoding='UTF-16'?>¦"
                            + "<!DOCTYPE a [<!ENTITY e 'x'>]>");
    private static final List<String> XML_VALUES =
            words(
                    "9¦text¦配置¦配¦&amp;¦&#65;¦&e;¦<![CDATA[<]]>¦<!-- why -->¦<p:b/>¦"
                            + "<b c='1'/>¦\n");

    private final Random random;

    GeneratedTexts(Random random) {
        this.random = random;
    }

    private static List<String> words(String all) {
        return List.of(all.split("¦", -1));
    }

    /** Returns a text of a type that the syntax check knows. */
    String next(String type) {
        StringBuilder text =
                new StringBuilder(
                        switch (type) {
                            case "yaml" -> some(2, "---\n", this::yamlDocument);
                            case "json" -> jsonObject(2);
                            case "xml" -> oneOf(XML_HEADS) + xmlElement(2);
                            case "properties" -> some(5, "\n", () -> oneOf(PROPERTY_LINES));
                            default -> throw new IllegalArgumentException(type);
                        });
        while (random.nextInt(5) < 2) {
            int characters = text.codePointCount(0, text.length());
            text.insert(text.offsetByCodePoints(0, random.nextInt(characters + 1)), oneOf(TYPOS));
        }
        return text.toString();
    }

    private String yamlDocument() {
        return (random.nextBoolean() ? "base: &m\n  x: &v 1\n" : "") + yamlMap("", 2);
    }

    private String yamlMap(String indent, int depth) {
        return some(
                2,
                "",
                () ->
                        random.nextInt(15) == 0
                                ? indent + "<<: " + oneOf(List.of("*m", "*m", "[*m]", "*v")) + "\n"
                                : indent
                                        + oneOf(YAML_KEYS)
                                        + ":"
                                        + yamlValue(indent + "  ", depth));
    }

    private String yamlValue(String indent, int depth) {
        return switch (depth == 0 ? -1 : random.nextInt(6)) {
            case 0 -> "\n" + yamlMap(indent, depth - 1);
            case 1 -> "\n" + some(2, "", () -> indent + "-" + yamlValue(indent + "  ", depth - 1));
            case 2 -> " |\n" + indent + "one\n\n" + indent + "two\n";
            default -> " " + oneOf(YAML_VALUES) + "\n";
        };
    }

    private String jsonObject(int depth) {
        Supplier<String> member =
                () -> oneOf(JSON_GAPS) + "\"k" + random.nextInt(10_000) + "\":" + jsonValue(depth);
        return "{" + some(3, ",", member) + oneOf(JSON_GAPS) + "}";
    }

    private String jsonValue(int depth) {
        return switch (depth == 0 ? -1 : random.nextInt(6)) {
            case 0 -> jsonObject(depth - 1);
            case 1 -> "[" + some(2, ",", () -> jsonValue(depth - 1)) + "]";
            default -> oneOf(JSON_GAPS) + oneOf(JSON_VALUES);
        };
    }

    private String xmlElement(int depth) {
        Supplier<String> child =
                () -> depth > 0 && random.nextBoolean() ? xmlElement(depth - 1) : oneOf(XML_VALUES);
        return "<a>" + some(2, "", child) + "</a>";
    }

    private String some(int most, String separator, Supplier<String> part) {
        return Stream.generate(part).limit(random.nextInt(1, most + 1)).collect(joining(separator));
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
