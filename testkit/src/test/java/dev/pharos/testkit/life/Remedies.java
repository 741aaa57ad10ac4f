package dev.pharos.testkit.life;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the operator does for each finding. Commands, addresses and ports come from the printed
 * text. Each action returns false if the remedy asks for nothing that is still to do.
 */
final class Remedies {
    private static final Pattern PORT = Pattern.compile("(?:port |:)(\\d{4})\\b");

    private static final Pattern MEMBERSHIP =
            Pattern.compile("(\\S+) belongs to the cluster ([\\w.]+)");

    private static final Pattern SILENT = Pattern.compile("and may be running: ([^;]+);");

    private final Site site;
    private final Api api;
    private final Story story;
    private final Terminal terminal;

    Remedies(Site site, Api api, Story story) {
        this.site = site;
        this.api = api;
        this.story = story;
        this.terminal = new Terminal(site, story);
    }

    /**
     * Follows a remedy, and returns whether the operator has done something.
     *
     * @param hasLasted whether the finding is too old to be the echo of a problem that has ended
     */
    boolean follow(Advice advice, boolean hasLasted) {
        return switch (advice.name()) {
            case "entry-refused", "entry-silent", "entry-unresolved" ->
                    bringBack(advice, advice.place(), hasLasted)
                            || replaceLost(advice, advice.place());
            case "not-founded" -> unblock(advice) || found(advice, hasLasted);
            case "no-majority" -> unblock(advice) || regainMajority(advice, hasLasted);
            case "majority-wiped" -> rebuild(advice);
            case "peer-port-closed", "member-grpc-unreachable" -> openPorts(advice);
            case "http-unreachable" ->
                    start(advice, site.namedIn(advice.place())) || openPorts(advice);
            case "node-standalone" -> restartAsMember(advice);
            case "node-not-listed", "lists-differ", "node-removed", "node-moved" ->
                    correctList(advice);
            case "removal-waits" -> start(advice, site.machines());
            case "even-members" -> addNode(advice);
            case "folder-copied" -> emptyFolders(advice, newerCopy(advice));
            case "left-behind" -> emptyFolders(advice, site.namedIn(advice.place()));
            case "data-conflict" -> keepDataOfReporter(advice);
            case "other-cluster" -> emptyFolders(advice, strangers(advice));
            case "no-leader" -> hasLasted && runPrinted(advice, "pharos cluster");
            // These findings only send the operator to the findings of another node.
            case "node-in-trouble", "entry-failed", "node-draining" -> false;
            default -> {
                if (hasLasted) {
                    throw story.end(Fault.UNKNOWN_FINDING, advice.toString());
                }
                yield false;
            }
        };
    }

    /** A finding about the whole cluster can repeat the remedies of the nodes that block it. */
    private boolean unblock(Advice advice) {
        String remedy = advice.remedy();
        return (remedy.contains("-m standalone") && restartAsMember(advice))
                || (remedy.contains("open the TCP port") && openPorts(advice))
                || (remedy.contains("on all nodes, replace") && correctList(advice));
    }

    /** Starts the nodes that a text calls missing, if their machines exist. */
    private boolean bringBack(Advice advice, String missing, boolean hasLasted) {
        List<Machine> named = site.namedIn(missing);
        if (hasLasted) {
            named.stream().filter(api::answers).forEach(one -> calledMissing(advice, one));
        }
        return start(advice, named) || (hasLasted && checkFirewalls(advice, named));
    }

    private void calledMissing(Advice advice, Machine machine) {
        story.fault(Fault.CALLED_MISSING, machine + " answers over HTTP, but " + advice);
    }

    private boolean checkFirewalls(Advice advice, List<Machine> machines) {
        return advice.remedy().matches("(?s).*(firewall|repair the network).*")
                && open(advice, machines, List.of(Machine.PEER_PORT));
    }

    private boolean start(Advice advice, List<Machine> machines) {
        List<Machine> stopped = machines.stream().filter(one -> !one.runs()).toList();
        if (stopped.isEmpty()) {
            return false;
        }
        tell(advice, "starts " + stopped);
        launch(stopped);
        return true;
    }

    private void launch(List<Machine> machines) {
        machines.forEach(Machine::start);
        machines.forEach(api::awaitAnswer);
    }

    /** Corrects the node list if a text names a host that no machine has. */
    private boolean replaceLost(Advice advice, String missing) {
        if (!namesLostHost(missing)) {
            return false;
        }
        boolean wasWrong = site.correctList();
        List<Machine> added = site.replaceLostMachines();
        if (!wasWrong && added.isEmpty()) {
            return false;
        }
        tell(advice, "corrects the node list, and adds the machines " + added);
        launch(added);
        return true;
    }

    private boolean namesLostHost(String text) {
        return Site.hostsIn(text).stream().anyMatch(host -> site.find(host).isEmpty());
    }

    private boolean correctList(Advice advice) {
        boolean wasWrong = site.correctList();
        if (wasWrong) {
            tell(advice, "corrects the node list");
        }
        return wasWrong;
    }

    private boolean found(Advice advice, boolean hasLasted) {
        String missing = advice.cause().replaceFirst("(?s).*?(waiting for|$)", "");
        if (bringBack(advice, missing, hasLasted)) {
            return true;
        }
        if (advice.cause().contains("list may be incomplete")) {
            // The DNS name resolves to more addresses when the site has all its machines.
            return addMachines(advice);
        }
        boolean cannotStart =
                hasLasted || namesLostHost(missing) && site.namedIn(missing).isEmpty();
        return cannotStart && runPrinted(advice, "pharos cluster");
    }

    private boolean regainMajority(Advice advice, boolean hasLasted) {
        String missing =
                Pattern.compile("\\S+ has been unreachable")
                        .matcher(advice.cause())
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining(" "));
        if (bringBack(advice, missing, hasLasted)) {
            return true;
        }
        if (!site.namedIn(missing).isEmpty()) {
            return false;
        }
        // If all machines exist, then only the addresses in the list can be wrong.
        boolean hasAllMachines = site.machines().size() >= site.size();
        if (hasAllMachines && advice.remedy().contains("node list") && correctList(advice)) {
            return true;
        }
        return (hasLasted || !hasAllMachines) && rebuild(advice);
    }

    /** Takes the way that a remedy offers for members that are lost for good. */
    private boolean rebuild(Advice advice) {
        if (!advice.remedy().contains("pharos restore")) {
            return runPrinted(advice, "pharos cluster");
        }
        // Release 0.6.0 prints numbered steps.
        tell(advice, "rebuilds the cluster");
        Machine survivor = advice.reporter();
        site.machines().forEach(Machine::stop);
        Terminal.commandsIn(advice.remedy()).forEach(command -> terminal.type(survivor, command));
        site.replaceLostMachines();
        site.machines().stream().filter(one -> one != survivor).forEach(Machine::emptyDataFolder);
        launch(site.machines());
        return true;
    }

    private boolean runPrinted(Advice advice, String words) {
        Optional<String> command =
                Terminal.commandsIn(advice.remedy()).stream()
                        .filter(one -> one.contains(words))
                        .findFirst();
        if (command.isEmpty()) {
            return false;
        }
        tell(advice, "types the command");
        terminal.follow(advice.reporter(), command.get())
                .ifPresent(
                        refusal -> {
                            heedRefusal(refusal);
                            stateStopped(advice.reporter(), refusal);
                        });
        return true;
    }

    /** Answers a recovery that asks about silent members, if their machines no longer exist. */
    private void stateStopped(Machine machine, String refusal) {
        Matcher silent = SILENT.matcher(refusal);
        if (silent.find() && site.namedIn(silent.group(1)).isEmpty()) {
            String members = silent.group(1).replace(" ", "");
            terminal.follow(machine, "pharos cluster recover --yes --stopped " + members)
                    .ifPresent(this::heedRefusal);
        }
    }

    /** A refusal in words sends the operator back to the findings, which must then say more. */
    private void heedRefusal(String refusal) {
        if (refusal.contains("Exception") || refusal.contains("Usage:")) {
            throw story.end(Fault.COMMAND_FAILED, refusal);
        }
    }

    private boolean openPorts(Advice advice) {
        String text = advice.cause() + " " + advice.remedy();
        List<Integer> ports =
                PORT.matcher(text).results().map(found -> Integer.valueOf(found.group(1))).toList();
        return open(advice, site.namedIn(advice.place() + " " + advice.remedy()), ports);
    }

    private boolean open(Advice advice, List<Machine> machines, List<Integer> ports) {
        List<String> opened = new ArrayList<>();
        for (Machine machine : machines) {
            ports.stream()
                    .filter(machine::openPort)
                    .forEach(port -> opened.add(port + " of " + machine));
        }
        if (!opened.isEmpty()) {
            tell(advice, "opens the ports " + opened);
        }
        return !opened.isEmpty();
    }

    private boolean restartAsMember(Advice advice) {
        List<Machine> named =
                site.namedIn(advice.remedy()).stream().filter(Machine::runsStandalone).toList();
        named.forEach(Machine::stop);
        return start(advice, named);
    }

    private boolean addNode(Advice advice) {
        if (site.machines().size() % 2 != 0) {
            return false;
        }
        site.resize(site.machines().size() + 1);
        return addMachines(advice);
    }

    private boolean addMachines(Advice advice) {
        return start(advice, site.replaceLostMachines());
    }

    /** Returns the node that has started last, if several data folders have the printed id. */
    private List<Machine> newerCopy(Advice advice) {
        String id = advice.cause().replaceFirst("(?s).*\\((\\p{XDigit}{16})\\).*", "$1");
        List<Machine> twins =
                site.machines().stream()
                        .filter(one -> one.read("data/node-id").contains(id))
                        .sorted(Comparator.comparing(Machine::uptime))
                        .toList();
        return twins.size() < 2 ? List.of() : twins.subList(0, 1);
    }

    /** Returns the nodes that do not belong to the cluster that a remedy says to keep. */
    private List<Machine> strangers(Advice advice) {
        if (!advice.remedy().contains("cannot be merged")) {
            return site.namedIn(advice.place());
        }
        // The remedy leaves the choice to the operator, who keeps the cluster that it names first.
        List<MatchResult> memberships = MEMBERSHIP.matcher(advice.cause()).results().toList();
        return memberships.stream()
                .filter(one -> !one.group(2).equals(memberships.getFirst().group(2)))
                .flatMap(one -> site.namedIn(one.group(1)).stream())
                .toList();
    }

    private boolean keepDataOfReporter(Advice advice) {
        List<Machine> unwanted =
                site.namedIn(advice.cause()).stream()
                        .filter(one -> one != advice.reporter())
                        .toList();
        boolean hasEmptied = emptyFolders(advice, unwanted);
        return start(advice, List.of(advice.reporter())) || hasEmptied;
    }

    private boolean emptyFolders(Advice advice, List<Machine> machines) {
        if (machines.isEmpty()) {
            return false;
        }
        tell(advice, "restarts " + machines + " with empty data folders");
        machines.forEach(Machine::stop);
        machines.forEach(Machine::emptyDataFolder);
        launch(machines);
        return true;
    }

    private void tell(Advice advice, String action) {
        story.tell("doctor: " + advice + "\nthe operator " + action);
    }
}
