package dev.pharos.testkit.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that relative links in documents lead to an existing file and heading. */
final class DocumentLinksTest {
    private static final Pattern LINK = Pattern.compile("\\[[^\\]\\n]*\\]\\(([^)\\s]+)\\)");
    private static final Pattern CODE =
            Pattern.compile("^```.*?^```|`[^`\\n]*`", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+\\.md\\b");
    private static final Pattern HEADING = Pattern.compile("^#{1,6} +(.*)$", Pattern.MULTILINE);

    @Test
    void linksInDocumentsResolve() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path document : Repository.documents()) {
            for (String link : brokenLinks(document)) {
                broken.add(Repository.top().relativize(document) + ": " + link);
            }
        }
        assertThat(broken).as("links to a missing file or heading").isEmpty();
    }

    /** Messages, alerts, scripts and comments name a page by its path from the top. */
    @Test
    void pagesThatTheProductNamesExist() throws IOException {
        List<String> missing = new ArrayList<>();
        for (String folder : List.of("bin", "conf", "console/src", "deploy", "server")) {
            try (Stream<Path> files = Files.walk(Repository.top().resolve(folder))) {
                for (Path file : files.filter(DocumentLinksTest::isProductFile).toList()) {
                    PAGE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .results()
                            .map(MatchResult::group)
                            .filter(page -> !Files.exists(Repository.top().resolve(page)))
                            .forEach(page -> missing.add(file + ": " + page));
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    private static boolean isProductFile(Path file) {
        String path = Repository.top().relativize(file).toString();
        return Files.isRegularFile(file)
                && !path.contains("/target/")
                && !path.contains("/src/test/");
    }

    @Test
    void findsMissingFilesAndHeadings(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("other.md"), "# One `word`, two\n");
        Path document = folder.resolve("document.md");
        Files.writeString(
                document,
                """
                ## Here
                [a](other.md) [b](other.md#one-word-two) [c](#here) [d](https://example.com/x)
                [e](gone.md) [f](other.md#gone) [g](#gone) `[h](code.md)`
                """);
        assertThat(brokenLinks(document)).containsExactly("gone.md", "other.md#gone", "#gone");
    }

    private static List<String> brokenLinks(Path document) throws IOException {
        List<String> broken = new ArrayList<>();
        Matcher link = LINK.matcher(CODE.matcher(Files.readString(document)).replaceAll(""));
        while (link.find()) {
            String target = link.group(1);
            boolean external = target.contains("://") || target.startsWith("mailto:");
            if (!external && !resolves(document, target)) {
                broken.add(target);
            }
        }
        return broken;
    }

    private static boolean resolves(Path document, String target) throws IOException {
        int hash = target.indexOf('#');
        String name = hash < 0 ? target : target.substring(0, hash);
        Path file = name.isEmpty() ? document : document.resolveSibling(name).normalize();
        return Files.exists(file)
                && (hash < 0 || anchors(file).contains(target.substring(hash + 1)));
    }

    /** As GitHub makes them: lower case, spaces to hyphens, other punctuation gone. */
    private static Set<String> anchors(Path document) throws IOException {
        return HEADING.matcher(Files.readString(document))
                .results()
                .map(heading -> heading.group(1).strip().toLowerCase(Locale.ROOT))
                .map(text -> text.replaceAll("[^\\p{L}\\p{N}\\- _]", "").replace(' ', '-'))
                .collect(Collectors.toSet());
    }
}
