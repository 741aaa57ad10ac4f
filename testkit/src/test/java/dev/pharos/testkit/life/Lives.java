package dev.pharos.testkit.life;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.ServerBuild;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.JvmFlags;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs {@link LivesMain} in namespaces of its own, so that the host's network stays untouched. */
final class Lives {
    static final String STORY = "story.txt";

    private static final Pattern RESULT = Pattern.compile("seed (\\d+): (passed|FAILED) .*");

    /** All processes in the new process namespace end when its first process ends. */
    private static final List<String> OUTER_NAMESPACE =
            List.of(
                    "unshare",
                    "--net",
                    "--pid",
                    "--kill-child",
                    "--mount-proc",
                    "sh",
                    "-c",
                    "PATH=$PATH:/usr/sbin; ip link set lo up && \"$@\"; echo CPU time:; times",
                    "sh");

    private Lives() {}

    /** The end of one life. */
    record Result(Set<Fault> faults, String story) {}

    /**
     * Lives the seeds, and returns their results. Appends each result to {@code results.txt} as
     * soon as it is known.
     */
    static Map<Long, Result> run(Path folder, ServerBuild build, List<Long> seeds, int events)
            throws IOException {
        Folders.emptied(folder);
        List<String> command = new ArrayList<>(OUTER_NAMESPACE);
        command.addAll(JvmFlags.java("256m"));
        command.addAll(List.of("-cp", classpath(), LivesMain.class.getName(), folder.toString()));
        command.addAll(List.of(System.getProperty("parallel", "6"), String.valueOf(events)));
        command.add(seeds.stream().map(String::valueOf).collect(Collectors.joining(",")));
        command.addAll(NodeProcess.java(build));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PHAROS_LANGUAGE", "en");
        Process process = builder.start();
        Map<Long, Result> results = new TreeMap<>();
        try (BufferedReader output = process.inputReader(UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                System.out.println(line);
                Files.writeString(
                        folder.resolve("results.txt"),
                        line + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
                Matcher result = RESULT.matcher(line);
                if (result.matches()) {
                    long seed = Long.parseLong(result.group(1));
                    results.put(seed, result(line, folderOf(folder, seed)));
                }
            }
        } finally {
            process.destroyForcibly();
        }
        assertThat(results.keySet())
                .as("the seeds with a result in %s", folder.resolve("results.txt"))
                .containsExactlyInAnyOrderElementsOf(seeds);
        return results;
    }

    /** Reads the result of a life. Only a life that has failed keeps its logs and data folders. */
    private static Result result(String line, Path home) throws IOException {
        Set<Fault> faults = EnumSet.allOf(Fault.class);
        faults.removeIf(fault -> !line.contains(fault.name()));
        String story = Files.readString(home.resolve(STORY));
        if (faults.isEmpty()) {
            Files.writeString(Folders.emptied(home).resolve(STORY), story);
        }
        return new Result(faults, story + "The logs are in " + home);
    }

    static Path folderOf(Path folder, long seed) {
        return folder.resolve("seed" + seed);
    }

    private static String classpath() {
        return System.getProperty(
                "surefire.test.class.path", System.getProperty("java.class.path"));
    }
}
