package dev.pharos.testkit.client;

import dev.pharos.testkit.machine.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Cache of the classes of a Java program that tests start many times. The first processes list the
 * classes that they load; the cache is made from these lists in the background, and later processes
 * use it. So no test waits for the cache, and a killed process cannot damage it.
 *
 * <p>Thread: any.
 */
final class ClassCache {
    private static final List<String> QUIET = List.of("-Xlog:aot*=off", "-Xlog:cds*=off");

    private final Path folder;
    private final int listsWanted;
    private final Set<String> classes = new LinkedHashSet<>();
    private int listsBegun;
    private int listsRead;
    private volatile boolean made;

    /**
     * Describes a cache, and deletes that of an earlier test run.
     *
     * @param listsWanted how many processes must have ended before the cache is made
     */
    ClassCache(String name, int listsWanted) {
        this.folder = Folders.emptied(Path.of("target", "class-caches", name).toAbsolutePath());
        this.listsWanted = listsWanted;
    }

    /**
     * Starts a command of the form {@code java FLAG... -cp JARS ...}, always with the same jars.
     */
    Process start(ProcessBuilder builder) throws IOException {
        List<String> command = List.copyOf(builder.command());
        List<String> changed = new ArrayList<>(command);
        changed.addAll(1, QUIET);
        if (made) {
            changed.add(1, "-XX:SharedArchiveFile=" + archive());
            return builder.command(changed).start();
        }
        Path list = nextList();
        changed.add(1, "-XX:DumpLoadedClassList=" + list);
        Process process = builder.command(changed).start();
        Thread.startVirtualThread(
                () -> {
                    process.onExit().join();
                    try {
                        if (completes(list)) {
                            make(command.subList(0, command.indexOf("-cp") + 2));
                        }
                    } catch (IOException failure) {
                        throw new UncheckedIOException("class cache in " + folder, failure);
                    }
                });
        return process;
    }

    private synchronized Path nextList() {
        return folder.resolve(++listsBegun + ".classes");
    }

    /** Adds the classes of a list, and returns whether it was the last one that the cache needs. */
    private synchronized boolean completes(Path list) throws IOException {
        if (listsRead == listsWanted || !Files.exists(list)) {
            return false;
        }
        String text = Files.readString(list);
        // The last line of a killed process may be incomplete. Numbers differ between the lists;
        // only classes of other class loaders, which have a source, need them.
        text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> !line.contains(" source: "))
                .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
        Files.write(folder.resolve("all.classes"), classes);
        return ++listsRead == listsWanted;
    }

    /** Fails for folders of classes, with which an editor runs tests; they then have no cache. */
    private void make(List<String> java) throws IOException {
        List<String> command = new ArrayList<>(java);
        command.addAll(List.of("-Xshare:dump", "-XX:+AOTClassLinking", "-Xmx512m"));
        command.add("-XX:SharedClassListFile=" + folder.resolve("all.classes"));
        command.add("-XX:SharedArchiveFile=" + archive());
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.redirectOutput(folder.resolve("make.log").toFile());
        made = builder.start().onExit().join().exitValue() == 0;
    }

    private Path archive() {
        return folder.resolve("classes.jsa");
    }
}
