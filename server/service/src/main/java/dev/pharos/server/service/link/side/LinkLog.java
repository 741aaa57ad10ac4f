package dev.pharos.server.service.link.side;

import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkCommand;
import dev.pharos.core.link.LinkView;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.SubjectMachine;
import java.util.List;
import java.util.Optional;

/** Reads the links from the replicated state, and records their progress. Thread-safe. */
public record LinkLog(SubjectMachine<?, LinkView> machine, CommandLog log) {
    public List<LinkView.Entry> entries() {
        return machine.view().entries().values();
    }

    public List<Link> links() {
        return entries().stream().map(LinkView.Entry::link).toList();
    }

    public Optional<LinkView.Entry> find(String name) {
        return machine.view().entries().get(name);
    }

    /** Appends a command, and waits until it is applied. */
    public void append(LinkCommand command) throws RefusedException {
        ThisSide.await(() -> OutcomeStages.applied(log.append(command)));
    }
}
