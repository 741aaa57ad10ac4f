package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.auth.HttpAuthenticator;
import dev.pharos.server.api.endpoint.AccessTable;
import dev.pharos.server.api.endpoint.LoginRefusals;
import dev.pharos.server.api.rpc.RpcAuthenticator;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.settings.AuthSettings;
import dev.pharos.server.cluster.query.PeerLoginReports;
import dev.pharos.server.service.account.LoginReportService;
import dev.pharos.server.service.account.RefusalLog;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.login.LoginReport;

/**
 * The login checks of a node, which all its ports share.
 *
 * @param reports the reports of all nodes about refused clients
 */
record Logins(
        AccessTable table,
        HttpAuthenticator http,
        RpcAuthenticator grpc,
        LoginReportService reports) {

    /** Creates the checks, and starts to report the clients that they refuse. */
    static Logins start(NodeCore node) {
        AccountServices accounts = node.services().accounts();
        AuthSettings settings = node.componentSettings().auth();
        String announced = node.settings().of(SettingKeys.ANNOUNCED_ADDRESS);
        var own = new OwnAddresses(node.runtime(), announced);
        AccessTable table =
                settings.table(
                        address ->
                                own.contains(address)
                                        || node.cluster()
                                                .filter(one -> one.network().isOfPeer(address))
                                                .isPresent());
        RefusalLog log = accounts.refusals();
        var refusals = new LoginRefusals(accounts.logins(), log::add);
        var http =
                new HttpAuthenticator(
                        accounts.logins(),
                        accounts.verifier(),
                        accounts.access(),
                        refusals,
                        new HttpAuthenticator.Settings(
                                table,
                                node.componentSettings().origins(),
                                settings.identity(),
                                node.components().operator().map(OperatorAccess::token)));
        accounts.access().findTokenOwnersWith(http::ownerOfToken);
        node.onClose(
                FindingWatch.start(
                                node.runtime(),
                                node.findings(),
                                1,
                                () -> log.findings(accounts.logins()::isUnknown),
                                log::isQuiet)
                        ::close);
        return new Logins(
                table,
                http,
                new RpcAuthenticator(accounts.verifier(), accounts.access(), refusals, table),
                reports(node, table.clients()));
    }

    private static LoginReportService reports(NodeCore node, LoginReport.Mode mode) {
        AccountServices accounts = node.services().accounts();
        var here =
                new LoginReportService.Local(
                        accounts.missingRights(),
                        accounts.refusals(),
                        mode,
                        node.runtime().tasks());
        LoginReport.Peers peers =
                node.cluster()
                        .map(cluster -> PeerLoginReports.open(cluster.network(), here::read))
                        .orElse((_, query) -> here.read(query));
        return new LoginReportService(
                accounts.access(), node.view(), here, peers, node.servicesByAddress());
    }
}
