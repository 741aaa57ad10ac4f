package dev.pharos.server.api.auth;

import static dev.pharos.server.api.endpoint.Access.ANYONE;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.account.ProviderLogins;
import dev.pharos.server.service.account.SessionTokens;
import dev.pharos.server.spi.login.IdentityProvider;
import dev.pharos.server.spi.login.SignInException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Serves single sign-on for the console, at the paths of Nacos 3.2.
 *
 * <p>The console begins a login, and keeps the returned secret in its tab. The provider sends the
 * browser to the callback, which forwards it to the console. The console then exchanges the
 * provider's response and the secret for an access token.
 */
public final class SignOnEndpoints implements Endpoints {
    private static final String BASE = "/v1/auth/oidc";

    /** The address is relative, so that it is correct behind every proxy. */
    private static final String CONSOLE = "../../../";

    /**
     * Limits the logins in progress, so that a hanging provider cannot use up the threads for other
     * requests.
     */
    private static final int WAITING_MAX = 16;

    private static final int ADDRESS_MAX = 1_000;

    private static final Param<URI> CALLBACK =
            text("console")
                    .about("The address of the console in the browser, with a slash at the end.")
                    .as(SignOnEndpoints::callbackOf)
                    .required();
    private static final Param<String> SECRET =
            text("secret").about("The secret from the beginning of the login.").required();
    private static final Param<String> RESPONSE =
            text("response")
                    .about("The query string with which the provider has called the callback.")
                    .required();
    private static final Param<Boolean> REDIRECT = text("redirect").is("true");

    private final Optional<ProviderLogins> logins;
    private final String name;
    private final Semaphore room = new Semaphore(WAITING_MAX);

    private interface Step {
        HttpResponse run(ProviderLogins provider) throws SignInException;
    }

    /**
     * Creates the endpoints.
     *
     * @param logins the service, or empty if single sign-on is off
     * @param name the provider's name for the login page
     */
    public SignOnEndpoints(Optional<ProviderLogins> logins, String name) {
        this.logins = logins;
        this.name = name;
    }

    @Override
    public List<Endpoint> endpoints() {
        String logout = "With redirect=true, sends the browser to the provider's logout page";
        return List.of(
                get(ANYONE, "Shows whether single sign-on is on")
                        .at(BASE + "/config")
                        .immediate(_ -> config()),
                get(ANYONE, "Opens the console, which begins a single sign-on")
                        .at(BASE + "/login")
                        .immediate(_ -> redirect(CONSOLE + "#sign-on")),
                post(ANYONE, "Begins a single sign-on, and returns the provider's login page")
                        .at(BASE + "/login")
                        .takes(CALLBACK)
                        .blocking(request -> run(provider -> begin(provider, request))),
                get(ANYONE, "Forwards the provider's response to the console")
                        .at(BASE + "/callback")
                        .immediate(SignOnEndpoints::forward),
                post(ANYONE, "Finishes a single sign-on, and returns an access token")
                        .at(BASE + "/session")
                        .takes(CALLBACK, SECRET, RESPONSE)
                        .blocking(request -> run(provider -> finish(provider, request))),
                get(ANYONE, logout).at(BASE + "/logout").takes(REDIRECT).immediate(this::logout),
                post(ANYONE, logout).at(BASE + "/logout").takes(REDIRECT).immediate(this::logout));
    }

    /**
     * Returns the redirect address for a console. It is safe to take this address from the browser,
     * because the provider refuses unregistered addresses.
     */
    private static URI callbackOf(String console) {
        try {
            if (console.length() <= ADDRESS_MAX && console.matches("https?://[^?#]+/")) {
                return new URI(console + BASE.substring(1) + "/callback");
            }
        } catch (URISyntaxException _) {
            // The error below covers this case too.
        }
        throw Field.invalid(
                "console", console, new Phrase("an HTTP or HTTPS address that ends with a slash"));
    }

    private HttpResponse config() {
        return Results.object(
                json ->
                        json.flag("enabled", logins.isPresent())
                                .text("authType", "oidc")
                                .text("loginUrl", BASE + "/login")
                                .text("name", logins.isPresent() ? name : ""));
    }

    private static HttpResponse begin(ProviderLogins provider, Request request)
            throws SignInException {
        ProviderLogins.Begun begun = provider.begin(request.get(CALLBACK));
        return Results.object(
                json -> json.text("page", begun.page().toString()).text("secret", begun.secret()));
    }

    private static HttpResponse forward(Request request) {
        String uri = request.call().rawUri();
        return redirect(
                CONSOLE + "#sign-on" + (uri.contains("?") ? uri.substring(uri.indexOf('?')) : "?"));
    }

    private static HttpResponse finish(ProviderLogins provider, Request request)
            throws SignInException {
        var attempt = new IdentityProvider.Attempt(request.get(SECRET), request.get(CALLBACK));
        SessionTokens.Session session = provider.finish(attempt, request.get(RESPONSE));
        return Results.object(json -> LoginEndpoints.write(json, session));
    }

    private HttpResponse logout(Request request) {
        return request.get(REDIRECT)
                ? redirect(
                        logins.flatMap(ProviderLogins::logoutPage)
                                .map(URI::toString)
                                .orElse(CONSOLE))
                : Results.ok();
    }

    /**
     * Runs a step of a login. If the step fails, the response explains the failure in both
     * languages.
     */
    private HttpResponse run(Step step) {
        if (logins.isEmpty()) {
            throw FaultException.failedPrecondition(
                    new Phrase("single sign-on"),
                    new Phrase("on this node"),
                    new Phrase("it is off; give all nodes the same settings"));
        }
        if (!room.tryAcquire()) {
            throw new FaultException(
                    new Fault.Busy(new Phrase("the queue of single sign-on"), WAITING_MAX));
        }
        try {
            return step.run(logins.get()).withHeader("Cache-Control", "no-store");
        } catch (SignInException e) {
            Phrase text = e.explanation();
            return Results.object(json -> json.phrase("failure", text));
        } finally {
            room.release();
        }
    }

    private static HttpResponse redirect(String address) {
        return HttpResponse.empty(302)
                .withHeader("Location", address)
                .withHeader("Cache-Control", "no-store");
    }
}
