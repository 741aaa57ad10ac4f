package dev.pharos.testkit.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Reads the versions that a node has set aside. */
final class SetAside {
    private SetAside() {}

    /** Returns the texts of the files with gray releases. */
    static List<String> grays(NodeProcess node) {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(node.folder().resolve("data/set-aside"))) {
            for (Path file : files.filter(one -> one.toString().endsWith(".txt")).toList()) {
                texts.add(Files.readString(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return texts;
    }

    /** Returns the contents by group and data id; of several versions, the newest. */
    static Map<String, String> contents(NodeProcess node) {
        Path folder = node.folder().resolve("data/set-aside");
        Map<String, String> contents = new TreeMap<>();
        if (!Files.exists(folder)) {
            return contents;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".zip")).sorted().toList()) {
                try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
                    for (ZipEntry one = zip.getNextEntry(); one != null; one = zip.getNextEntry()) {
                        if (!one.getName().startsWith(".")) {
                            contents.put(one.getName(), new String(zip.readAllBytes(), UTF_8));
                        }
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return contents;
    }
}
