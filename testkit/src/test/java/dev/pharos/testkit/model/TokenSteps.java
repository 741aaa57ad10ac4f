package dev.pharos.testkit.model;

import java.util.ArrayList;
import java.util.List;

/** Creates and revokes API tokens, and checks every secret that the node has ever issued. */
final class TokenSteps {
    private static final String TOKENS = "/v3/auth/token";

    private final List<String> issued = new ArrayList<>();

    String toggle(Api api, Model model, Choices choose) {
        String name = choose.of("deploy", "shop");
        if (model.tokens.remove(name) != null) {
            api.request("DELETE", TOKENS).with("name", name).send().expect(true);
            return "revoke the token " + name;
        }
        issued.add(
                api.request("POST", TOKENS)
                        .with("name", name)
                        .with("roles", "programs")
                        .send()
                        .data()
                        .text("secret")
                        .orElseThrow());
        model.tokens.put(name, issued.getLast());
        return "create the token " + name;
    }

    void compare(Api api, Model model) {
        for (String secret : issued) {
            api.get("/v3/console/ops/rights")
                    .asUser(secret)
                    .send()
                    .expect(model.tokens.containsValue(secret));
        }
    }
}
