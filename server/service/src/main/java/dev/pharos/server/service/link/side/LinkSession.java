package dev.pharos.server.service.link.side;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.text.ShellWords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A link's connection to the other side, with the state that ends with the connection. Thread-safe.
 */
public final class LinkSession {
    private static final Phrase AT_ADDRESS = new Phrase("{address}: {reason}");

    public final OtherSide other;
    public final Link.Connection connection;
    private final AtomicReference<@Nullable Phrase> failure;

    /** The last poll of both sides' lists, or null before the first poll. */
    public volatile @Nullable Survey survey;

    /** Whether both sides use one database, or null before the link has checked that. */
    public volatile @Nullable Boolean sharesDatabase;

    /** Why the password no longer works although the session does, or an empty phrase. */
    public volatile Phrase loginFailure = Phrase.EMPTY;

    private LinkSession(
            OtherSide other,
            Link.Connection connection,
            AtomicReference<@Nullable Phrase> failure) {
        this.other = other;
        this.connection = connection;
        this.failure = failure;
    }

    /** Connects for a few requests, without pushes. Blocks. */
    public static OtherSide connect(ThisSide here, Link link) throws IOException {
        return open(here, link, 0, (_, _) -> {}).other;
    }

    /**
     * Connects to the first address that works. Blocks.
     *
     * @param first the index of the address to try first
     */
    public static LinkSession open(
            ThisSide here, Link link, int first, BiConsumer<ServiceName, OtherSide.Pushed> onPush)
            throws IOException {
        Link.Connection connection = link.connection();
        if (!connection.user().isEmpty() && connection.password().isEmpty()) {
            throw new LoginException(
                    new Phrase(
                                    "the link has no password, because backups leave it out. Set it"
                                            + " with pharos link change {link} --user {user}")
                            .with("link", link.name())
                            .with("user", ShellWords.quoted(connection.user())));
        }
        List<String> addresses = new ArrayList<>(connection.addresses());
        Collections.rotate(addresses, -first);
        List<Phrase> reasons = new ArrayList<>();
        boolean isLoginRefused = false;
        for (String address : addresses) {
            try {
                return open(here, link, address, onPush);
            } catch (IOException e) {
                reasons.add(
                        AT_ADDRESS.with("address", address).with("reason", Phrase.messageOf(e)));
                isLoginRefused |= e instanceof LoginException;
            }
        }
        throw isLoginRefused
                ? new LoginException(Phrase.clauses(reasons))
                : new PhrasedException(Phrase.clauses(reasons));
    }

    private static LinkSession open(
            ThisSide here,
            Link link,
            String address,
            BiConsumer<ServiceName, OtherSide.Pushed> onPush)
            throws IOException {
        AtomicReference<@Nullable Phrase> failure = new AtomicReference<>();
        OtherSide.Listener listener =
                new OtherSide.Listener() {
                    @Override
                    public void pushed(ServiceName service, OtherSide.Pushed list) {
                        if (failure.get() == null) {
                            onPush.accept(service, list);
                        }
                    }

                    @Override
                    public void failed(Phrase reason) {
                        failure.compareAndSet(
                                null, AT_ADDRESS.with("address", address).with("reason", reason));
                    }
                };
        OtherSide other = here.connector().open(link, address, listener);
        if (other.pharosId().equals(Optional.of(here.id().get()))) {
            other.close();
            throw new RefusedException(
                    new Phrase("this address belongs to this cluster, not to another server"));
        }
        return new LinkSession(other, link.connection(), failure);
    }

    /** Checks that the next session could log in too. Blocks. */
    public void checkLogin() {
        try {
            other.checkLogin();
            loginFailure = Phrase.EMPTY;
        } catch (LoginException e) {
            loginFailure = e.phrase();
        } catch (IOException _) {
            // The polls report a server that does not answer.
        }
    }

    /** Returns the last poll, unless the options of the link have changed since. */
    public Optional<Survey> surveyFor(Link link) {
        return Optional.ofNullable(survey).filter(last -> last.link().equals(link));
    }

    public void fail(Phrase reason) {
        failure.compareAndSet(null, reason);
    }

    /** Returns the reason why the session has ended, or empty while it works. */
    public Optional<Phrase> failure() {
        return Optional.ofNullable(failure.get());
    }
}
