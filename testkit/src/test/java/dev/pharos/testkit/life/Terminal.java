package dev.pharos.testkit.life;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Types the commands that a remedy prints, and the commands that those commands then name. */
final class Terminal {
    /** A command ends at a backtick, a bracket, or the end of a clause or line. */
    private static final Pattern COMMAND =
            Pattern.compile(
                    "(?m)(?<![\\w/.])(bin/)?pharos [a-z][^`();\\n]*?"
                            + "(?=[`();]|[.,]( |$)| (on|at|there)\\b|$)");

    private static final int COMMANDS_MAX = 4;

    private final Site site;
    private final Story story;

    Terminal(Site site, Story story) {
        this.site = site;
        this.story = story;
    }

    /** Returns the commands in a text. */
    static List<String> commandsIn(String text) {
        return COMMAND.matcher(text).results().map(found -> found.group().strip()).toList();
    }

    /** Types a command that must succeed. */
    void type(Machine machine, String command) {
        if (run(machine, command).status() != 0) {
            throw story.end(Fault.COMMAND_FAILED, command);
        }
    }

    /**
     * Types a command. If its output names another command, types that command next, on the machine
     * that the output names for it.
     *
     * @return the refusal, if the last command has refused and named no other command
     */
    Optional<String> follow(Machine first, String printed) {
        Machine machine = first;
        String command = printed;
        for (int typed = 0; typed < COMMANDS_MAX; typed++) {
            Shell.Output output = run(machine, command);
            Optional<String> next =
                    commandsIn(output.text()).stream()
                            .filter(Terminal::changesSomething)
                            .findFirst();
            if (next.isEmpty()) {
                return output.status() == 0 ? Optional.empty() : Optional.of(output.text());
            }
            Machine nextMachine = placeOf(next.get(), output.text()).orElse(machine);
            if (next.get().equals(command) && nextMachine == machine) {
                return Optional.of(output.text());
            }
            machine = nextMachine;
            command = next.get();
        }
        throw story.end(Fault.COMMAND_FAILED, "the commands name each other without an end");
    }

    private static boolean changesSomething(String command) {
        return !command.matches(".*pharos (doctor|status)\\b.*");
    }

    /** Finds the machine that the sentence of a command means by "on HOST" or by "there". */
    private Optional<Machine> placeOf(String command, String text) {
        int end = text.indexOf(command) + command.length();
        String rest = text.substring(end).split("\\. |\n", -1)[0];
        if (rest.matches("`? (on|at) .*") && !site.namedIn(rest).isEmpty()) {
            return Optional.of(site.namedIn(rest).getFirst());
        }
        boolean pointsBack = rest.matches("`? (there|on that)\\b.*");
        List<Machine> before = site.namedIn(text.substring(0, end));
        return pointsBack ? before.stream().findFirst() : Optional.empty();
    }

    private Shell.Output run(Machine machine, String command) {
        Shell.Output output = machine.type(command);
        story.tell(
                "%s$ %s%n%s%n(exit %d)"
                        .formatted(machine.name(), command, output.text(), output.status()));
        return output;
    }
}
