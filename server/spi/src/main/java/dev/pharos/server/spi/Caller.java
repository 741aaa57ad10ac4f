package dev.pharos.server.spi;

import dev.pharos.core.config.Author;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ExpectedVersion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The sender of a request, as far as it is known.
 *
 * @param ip the source address of the request. In APIs where Nacos trusts the client's own claim,
 *     this is {@code claimedIp}.
 * @param agent the client's name and version, or an empty string
 * @param app the application name that the client sent, or an empty string
 * @param principal the authenticated user or program
 * @param claimedIp the client address as reported by a proxy or by the client, or the source
 *     address if none was reported
 * @param token an access token that the client sent although no login is required. It has not been
 *     verified yet.
 * @param deadline how long the writes of this caller wait for a leader or the database
 * @param usesAiApi whether the request is about MCP servers, agents, skills or prompts. Permissions
 *     for {@code ai/*} apply only to such requests.
 * @param socketIp the address that the connection comes from, which may be a proxy
 * @param port the port that the gRPC connection comes from
 * @param expected the version of the written object that the caller has seen
 */
public record Caller(
        String ip,
        String agent,
        String app,
        Principal principal,
        String claimedIp,
        Optional<String> token,
        Deadline deadline,
        boolean usesAiApi,
        String socketIp,
        ClientPort port,
        ExpectedVersion expected) {
    /**
     * The user name of a caller who has access to the node's data folder. This caller has all
     * rights.
     */
    public static final String OPERATOR = BuiltInUsers.OPERATOR;

    /** The user name of a tool that authenticates with the configured server identity. */
    public static final String SERVER = BuiltInUsers.SERVER;

    /** User names that no account can have. */
    public static final List<String> BUILT_IN = List.of(OPERATOR, SERVER);

    /** The caller for work that this node starts by itself. */
    public static final Caller NODE = new Caller("127.0.0.1", "", "", SERVER);

    /** Creates a caller whose {@code claimedIp} equals its {@code ip}. */
    public Caller(String ip, String agent, String app, String user) {
        this(ip, agent, app, new Principal.Account(user), ip);
    }

    /** Creates a caller without an unverified token. */
    public Caller(String ip, String agent, String app, Principal principal, String claimedIp) {
        this(
                ip,
                agent,
                app,
                principal,
                claimedIp,
                Optional.empty(),
                Deadline.CLIENT,
                false,
                ip,
                ClientPort.NONE,
                ExpectedVersion.ANY);
    }

    /** Returns the authenticated user, or an empty string if no login is required. */
    public String user() {
        return principal.user();
    }

    /**
     * Returns a copy with the access token from the request, unless the caller is already logged
     * in. The token is not verified here. Operations that need the user name verify it later.
     */
    public Caller withToken(Supplier<Optional<String>> sent) {
        return user().isEmpty()
                ? new Caller(
                        ip,
                        agent,
                        app,
                        principal,
                        claimedIp,
                        sent.get(),
                        deadline,
                        usesAiApi,
                        socketIp,
                        port,
                        expected)
                : this;
    }

    public Caller with(Principal known) {
        return new Caller(
                ip,
                agent,
                app,
                known,
                claimedIp,
                Optional.empty(),
                deadline,
                usesAiApi,
                socketIp,
                port,
                expected);
    }

    public Caller with(Deadline other) {
        return new Caller(
                ip, agent, app, principal, claimedIp, token, other, usesAiApi, socketIp, port,
                expected);
    }

    public Caller inAiApi() {
        return new Caller(
                ip, agent, app, principal, claimedIp, token, deadline, true, socketIp, port,
                expected);
    }

    public Caller from(String socket) {
        return from(socket, port);
    }

    public Caller from(String socket, ClientPort other) {
        return new Caller(
                ip, agent, app, principal, claimedIp, token, deadline, usesAiApi, socket, other,
                expected);
    }

    public Caller expecting(ExpectedVersion version) {
        return new Caller(
                ip, agent, app, principal, claimedIp, token, deadline, usesAiApi, socketIp, port,
                version);
    }

    /**
     * Returns whether the caller is the console or the command line, which show each error to a
     * person.
     */
    public boolean isOperatorTool() {
        return deadline == Deadline.OPERATOR;
    }

    /** Returns this caller as the author of a change. */
    public Author author(String name) {
        return new Author(name, ip, socketIp);
    }

    /** Leaves out the token, because this text may be written to the log file. */
    @Override
    public String toString() {
        return user().isEmpty() ? ip : user() + "@" + ip;
    }

    /** Returns whether the caller identifies itself as a Nacos client, unlike curl and scripts. */
    public boolean isSdk() {
        String lower = agent.toLowerCase(Locale.ROOT);
        return lower.startsWith("nacos-") || lower.startsWith("vip-client");
    }
}
