package dev.pharos.testkit.login;

import dev.pharos.server.api.json.Json;
import dev.pharos.testkit.cluster.Curl;

/** Logs in and out at a node, as the console does. */
record Sessions(String address) {

    String logIn(String user, String password) {
        try (Curl curl = new Curl(address)) {
            String login =
                    curl.ask("POST", "/v3/auth/user/login", "username", user, "password", password);
            return Json.parse(login).text("accessToken", "");
        }
    }

    void logOut(String token) {
        try (Curl curl = new Curl(address)) {
            var _ = curl.ask("POST", "/v3/auth/user/logout", "accessToken", token);
        }
    }

    /** Returns the status of a request with this token. */
    int status(String token) {
        try (Curl curl = new Curl(address)) {
            return curl.send("GET", "/v3/console/ops/rights", "accessToken", token).statusCode();
        }
    }
}
