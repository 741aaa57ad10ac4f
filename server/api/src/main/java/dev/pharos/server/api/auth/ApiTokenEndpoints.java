package dev.pharos.server.api.auth;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.access.ApiToken;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.account.ApiTokenService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Manages API tokens. Nacos has no such endpoints. */
public record ApiTokenEndpoints(ApiTokenService tokens) implements Endpoints {
    /**
     * The path belongs to the account API, so tokens are protected by the same settings as users.
     */
    private static final String PATH = "/v3/auth/token";

    private static final Pattern LIFE_FORM = Pattern.compile("([1-9]\\d{0,4})([smhd])");
    private static final Param<String> NAME = text("name").required();
    private static final Param<List<String>> ROLES =
            text("roles")
                    .about("The roles of the token, separated by commas.")
                    .as(CommaList::parse)
                    .required();
    private static final Param<Optional<Duration>> LIFE =
            text("expires")
                    .about(
                            "The time until the token expires, such as 90d or 12h. By default, it"
                                    + " never expires.")
                    .as(ApiTokenEndpoints::life)
                    .optional();

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ADMIN, "Lists the API tokens with their last use")
                        .at(PATH)
                        .blocking(this::list),
                post(ADMIN, "Creates an API token, and returns its secret")
                        .at(PATH)
                        .takes(NAME, ROLES, LIFE)
                        .async(this::create),
                delete(ADMIN, "Revokes an API token").at(PATH).takes(NAME).async(this::revoke));
    }

    private static Duration life(String text) {
        Matcher form = LIFE_FORM.matcher(text);
        if (!form.matches()) {
            throw Field.invalid(
                    "expires",
                    text,
                    new Phrase("1 to 99999 with the unit d, h, m or s, such as 90d"));
        }
        return Duration.parse((form.group(2).equals("d") ? "P" : "PT") + text);
    }

    private HttpResponse list(Request request) {
        return Results.list(tokens.list(request.caller()), this::write);
    }

    private void write(JsonWriter json, ApiToken token) {
        json.text("name", token.name())
                .texts("roles", token.roles())
                .text("createdBy", token.created().author().user())
                .number("createdAt", token.created().atMillis())
                .number("expiresAt", token.expiresMillis())
                .flag("expired", tokens.isExpired(token))
                .number("lastUsedAt", token.lastUse().atMillis())
                .text("lastUsedFrom", token.lastUse().ip());
    }

    private CompletionStage<HttpResponse> create(Request request) {
        String name = request.get(NAME);
        return tokens.create(request.caller(), name, request.get(ROLES), request.get(LIFE))
                .thenApply(created -> response(name, created));
    }

    private static HttpResponse response(String name, ApiTokenService.Created created) {
        return Results.object(
                        json ->
                                json.text("name", name)
                                        .text("secret", created.secret())
                                        .number("expiresAt", created.expiresMillis())
                                        .texts("rolesWithoutPermissions", created.emptyRoles()))
                .withHeader("Cache-Control", "no-store");
    }

    private CompletionStage<HttpResponse> revoke(Request request) {
        return tokens.revoke(request.caller(), request.get(NAME))
                .thenApply(_ -> Results.flag(true));
    }
}
