package dev.pharos.testkit.distribution;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the commands of a page of the manual.
 *
 * <p>In a {@code console} block, a line that begins with {@code $ } is a command, and the lines
 * below it are its output, with {@code …} for any text. A command exits with 0, unless its comment
 * says {@code exits with N}. A {@code properties} block is added to the settings of the node. Any
 * other block is refused, so that no command goes untested unnoticed.
 *
 * <p>Comments, which a reader does not see:
 *
 * <ul>
 *   <li>{@code <!-- not run: REASON -->} leaves out the next block;
 *   <li>{@code <!-- $ COMMAND -->} prepares what the page takes for granted;
 *   <li>{@code <!-- repeat -->} runs the next block or preparation until it holds.
 * </ul>
 */
final class ManualPage {
    private static final String FENCE = "```";
    private static final String PROMPT = "$ ";
    private static final String REPEAT = "<!-- repeat -->";
    private static final Pattern NOT_RUN = Pattern.compile("<!-- not run: \\S.* -->");
    private static final Pattern PREPARATION = Pattern.compile("<!-- \\$ (.+) -->");
    private static final Pattern EXIT = Pattern.compile("#.*exits with (\\d+)");

    /**
     * A command of a page.
     *
     * @param output empty if the page shows none, and any is right
     */
    record Command(String text, int status, String output) {}

    /** Commands that are run together. */
    record Block(int line, List<Command> commands, boolean isRepeated) {}

    private ManualPage() {}

    /** Returns the blocks to run. Fails: if the page has one that is neither run nor left out. */
    static List<Block> blocks(String page) {
        List<String> lines = page.lines().toList();
        List<Block> blocks = new ArrayList<>();
        int next = 0;
        while (next < lines.size()) {
            String before = next == 0 ? "" : lines.get(next - 1);
            String line = lines.get(next++);
            int number = next;
            Matcher preparation = PREPARATION.matcher(line);
            if (line.startsWith(FENCE)) {
                int length = lines.subList(next, lines.size()).indexOf(FENCE);
                require(length >= 0, number, "a block without an end");
                List<String> body = lines.subList(next, next + length);
                next += length + 1;
                if (!NOT_RUN.matcher(before).matches()) {
                    blocks.add(
                            new Block(number, commands(number, line, body), before.equals(REPEAT)));
                }
            } else if (preparation.matches()) {
                Command command = new Command(preparation.group(1), 0, "");
                blocks.add(new Block(number, List.of(command), before.equals(REPEAT)));
            } else if (line.startsWith("<!--")) {
                require(
                        line.equals(REPEAT) || NOT_RUN.matcher(line).matches(),
                        number,
                        "an unknown comment");
            } else {
                require(
                        !line.startsWith("    ") && !line.strip().startsWith(FENCE),
                        number,
                        "an indented block");
            }
        }
        return blocks;
    }

    private static List<Command> commands(int number, String fence, List<String> body) {
        if (fence.equals(FENCE + "properties")) {
            String append = "cat >>conf/application.properties <<'END'\n";
            return List.of(new Command(append + String.join("\n", body) + "\nEND", 0, ""));
        }
        require(
                fence.equals(FENCE + "console")
                        && !body.isEmpty()
                        && body.getFirst().startsWith(PROMPT),
                number,
                "a block that is not run, without a reason");
        List<Command> commands = new ArrayList<>();
        int next = 0;
        while (next < body.size()) {
            int start = next++;
            while (next < body.size() && body.get(next - 1).endsWith("\\")) {
                next++;
            }
            String text = String.join("\n", body.subList(start, next)).substring(PROMPT.length());
            start = next;
            while (next < body.size() && !body.get(next).startsWith(PROMPT)) {
                next++;
            }
            Matcher exit = EXIT.matcher(text);
            int status = exit.find() ? Integer.parseInt(exit.group(1)) : 0;
            commands.add(new Command(text, status, String.join("\n", body.subList(start, next))));
        }
        return commands;
    }

    private static void require(boolean holds, int number, String mistake) {
        if (!holds) {
            throw new IllegalArgumentException("line " + number + ": " + mistake);
        }
    }
}
