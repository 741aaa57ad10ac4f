package dev.pharos.server.service.link;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import dev.pharos.server.spi.link.LinkStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives the findings of a link from its status. The findings name no service, configuration or
 * address, because the health endpoint needs no login.
 */
final class LinkFindings {
    private LinkFindings() {}

    static List<Findings.Finding> of(LinkRunner runner) {
        String link = runner.link().name();
        LinkStatus status = runner.status("", false);
        List<Findings.Finding> found = new ArrayList<>();
        int stale = status.stale().instances();
        if (status.state() == LinkStatus.State.UNREACHABLE) {
            FindingKind kind =
                    runner.isLoginRefused()
                            ? FindingKind.LINK_LOGIN_REFUSED
                            : FindingKind.LINK_UNREACHABLE;
            found.add(kind.at(link).with("count", stale));
        } else if (status.state() == LinkStatus.State.NOT_IN_SYNC) {
            if (stale > 0) {
                found.add(FindingKind.LINK_EMPTY_LISTS.at(link).with("count", stale));
            }
            if (status.problemCount() > 0) {
                found.add(
                        FindingKind.LINK_NOT_IN_SYNC.at(link).with("count", status.problemCount()));
            }
        }
        if (status.problems().stream().anyMatch(one -> one.kind() == Kind.LOGIN_OUTDATED)) {
            found.add(FindingKind.LINK_LOGIN_OUTDATED.at(link));
        }
        return found;
    }
}
