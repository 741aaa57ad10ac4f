package dev.pharos.server.service.review;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ReviewCommand.Approve;
import java.util.Optional;

/**
 * Decides what API tokens mean for an approval. A token counts as the user who created it. The
 * state machine only compares the user names of the author and the approver.
 */
record SecondUserRule(AccessView accounts, ChangeRequest request, String approver) {
    /** Returns the reason why the approver is a token that may not approve the request. */
    Optional<Phrase> refusal() {
        Optional<String> creator = accounts.tokenOfUser(approver).map(this::creatorOf);
        // The state machine refuses the author itself, with a clearer message.
        if (creator.isEmpty() || approver.equals(request.author())) {
            return Optional.empty();
        }
        if (personOfAuthor().isEmpty()) {
            return Optional.of(
                    new Phrase(
                                    "its author {author} has been revoked, so Pharos cannot tell"
                                            + " whether another API token belongs to a second user;"
                                            + " let a person approve it")
                            .with("author", request.author()));
        }
        return creator.filter(personOfAuthor().get()::equals)
                .map(
                        person ->
                                new Phrase(
                                                "it needs the approval of a second user. The"
                                                        + " request comes from {person}, who also"
                                                        + " created the API token {token}")
                                        .with("person", BuiltInUsers.describe(person))
                                        .with("token", approver));
    }

    /**
     * Returns the reason to store. It begins with a remark if the author may be the approver's
     * token.
     */
    String withRemark(String reason) {
        Optional<String> person = personOfAuthor();
        if (person.isPresent() && !person.get().equals(approver)) {
            // Quotes a reason that only looks like a remark, so that the audit trail ignores it.
            boolean imitates =
                    reason.startsWith(Approve.OWN_TOKEN)
                            || reason.startsWith(Approve.REVOKED_TOKEN);
            return imitates ? '"' + reason + '"' : reason;
        }
        return ((person.isEmpty() ? Approve.REVOKED_TOKEN : Approve.OWN_TOKEN) + "\n" + reason)
                .strip();
    }

    /** Returns the user behind the request, or empty if its author is a revoked token. */
    private Optional<String> personOfAuthor() {
        if (!isToken(request.author())) {
            return Optional.of(request.author());
        }
        // A token that was created after the request is a different token with the same name.
        long createdMillis = request.events().getFirst().by().atMillis();
        return accounts.tokenOfUser(request.author())
                .filter(token -> token.created().atMillis() <= createdMillis)
                .map(this::creatorOf);
    }

    /**
     * Only a token with the administrator role can create tokens, and only the operator can create
     * such a token. So the tokens that it creates belong to the operator, even after it is revoked.
     */
    private String creatorOf(ApiToken token) {
        String creator = token.created().author().user();
        return isToken(creator) ? BuiltInUsers.OPERATOR : creator;
    }

    private boolean isToken(String user) {
        return user.startsWith(ApiToken.USER_PREFIX) && accounts.users().get(user).isEmpty();
    }
}
