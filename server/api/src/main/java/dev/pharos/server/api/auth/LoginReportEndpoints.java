package dev.pharos.server.api.auth;

import static dev.pharos.server.api.endpoint.Access.ADMIN;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.service.account.LoginReportService;
import dev.pharos.server.service.account.LoginReportService.Combined;
import java.util.List;

/**
 * Serves the list of clients that are refused, or would be refused if logins were required. Nacos
 * has no such endpoints.
 */
public record LoginReportEndpoints(LoginReportService reports) implements Endpoints {

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                ADMIN,
                                "Lists the clients that are refused, or would be"
                                        + " refused if logins were required")
                        .atOps("/login-report")
                        .answers(Combined.class, r -> reports.read(r.caller(), false)),
                delete(
                                ADMIN,
                                "Clears the login report, and returns the entries of open"
                                        + " connections")
                        .atOps("/login-report")
                        .answers(Combined.class, r -> reports.read(r.caller(), true)));
    }
}
