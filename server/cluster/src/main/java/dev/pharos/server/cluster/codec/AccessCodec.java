package dev.pharos.server.cluster.codec;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessCommand.ChangePassword;
import dev.pharos.core.access.AccessCommand.Coded;
import dev.pharos.core.access.AccessCommand.CreateFirstAdmin;
import dev.pharos.core.access.AccessCommand.CreateToken;
import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantPermission;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessCommand.LogOut;
import dev.pharos.core.access.AccessCommand.RecordChange;
import dev.pharos.core.access.AccessCommand.RecordTokenUses;
import dev.pharos.core.access.AccessCommand.RemoveUser;
import dev.pharos.core.access.AccessCommand.RevokePermission;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.AccessCommand.RevokeToken;
import dev.pharos.core.access.AccessCommand.SetSigningKey;
import dev.pharos.core.access.AccessCommand.TokenUse;
import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.access.Logouts;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;

/** Binary format of accounts and the audit trail. */
final class AccessCodec {
    static final int USER = 10;
    static final int PERMISSION = 11;
    private static final int CODED = 118;

    /**
     * Every access command begins with its author and its time. This is the format of the remaining
     * fields.
     */
    private interface Signed<C> {
        C fields(Fields<C> io, Author by, long at);
    }

    private AccessCodec() {}

    static SubjectCodec<AccessCommand, AccessView> create() {
        SubjectCodec<AccessCommand, AccessView> codec = new SubjectCodec<>(AccessState.SUBJECT);
        codec.head(9, AccessCodec::counters);
        codec.parts(USER, view -> view.users().values(), AccessCodec::user, AccessView::with);
        codec.parts(
                PERMISSION,
                view -> view.permissions().values(),
                AccessCodec::permission,
                AccessView::with);
        codec.parts(30, view -> view.tokens().values(), AccessCodec::token, AccessView::with);
        codec.parts(33, view -> view.logouts().values(), AccessCodec::logouts, AccessView::with);
        codec.parts(12, view -> view.audit().values(), AccessCodec::entry, AccessView::with);

        Variants<AccessCommand> all = codec.commands();
        all.add(65, CreateUser.class, signed(AccessCodec::createUser));
        all.add(66, ChangePassword.class, signed(AccessCodec::changePassword));
        all.add(67, RemoveUser.class, signed(AccessCodec::removeUser));
        all.add(68, CreateFirstAdmin.class, signed(AccessCodec::createFirstAdmin));
        all.add(69, GrantRole.class, signed(AccessCodec::grantRole));
        all.add(70, RevokeRole.class, signed(AccessCodec::revokeRole));
        all.add(71, GrantPermission.class, signed(AccessCodec::grantPermission));
        all.add(72, RevokePermission.class, signed(AccessCodec::revokePermission));
        all.add(73, SetSigningKey.class, signed(AccessCodec::setSigningKey));
        all.add(74, RecordChange.class, signed(AccessCodec::recordChange));
        all.add(114, CreateToken.class, signed(AccessCodec::createToken));
        all.add(115, RevokeToken.class, signed(AccessCodec::revokeToken));
        all.add(116, RecordTokenUses.class, signed(AccessCodec::recordTokenUses));
        all.add(124, LogOut.class, signed(AccessCodec::logOut));
        Format<AccessCommand> inner = Format.of(all::write, in -> readInner(all, in));
        all.add(
                CODED,
                Coded.class,
                signed((io, _, _) -> new Coded(io.field(Coded::command, inner))));
        return codec;
    }

    private static <C extends AccessCommand> Format<C> signed(Signed<C> rest) {
        return io ->
                rest.fields(
                        io,
                        io.field(AccessCommand::author, ConfigFields.AUTHOR),
                        io.int64(AccessCommand::atMillis));
    }

    private static AccessCommand readInner(Variants<AccessCommand> commands, ByteReader in) {
        int type = in.int8();
        if (type == CODED) {
            throw in.broken("a coded command inside another coded command");
        }
        return commands.read(type, in);
    }

    private static CreateUser createUser(Fields<CreateUser> io, Author by, long at) {
        return new CreateUser(io.text(CreateUser::name), io.text(CreateUser::passwordHash), by, at);
    }

    private static ChangePassword changePassword(Fields<ChangePassword> io, Author by, long at) {
        return new ChangePassword(
                io.text(ChangePassword::name), io.text(ChangePassword::passwordHash), by, at);
    }

    private static RemoveUser removeUser(Fields<RemoveUser> io, Author by, long at) {
        return new RemoveUser(io.text(RemoveUser::name), by, at);
    }

    private static CreateFirstAdmin createFirstAdmin(
            Fields<CreateFirstAdmin> io, Author by, long at) {
        return new CreateFirstAdmin(
                io.text(CreateFirstAdmin::name), io.text(CreateFirstAdmin::passwordHash), by, at);
    }

    private static GrantRole grantRole(Fields<GrantRole> io, Author by, long at) {
        return new GrantRole(io.text(GrantRole::role), io.text(GrantRole::user), by, at);
    }

    private static RevokeRole revokeRole(Fields<RevokeRole> io, Author by, long at) {
        return new RevokeRole(
                io.text(RevokeRole::role), io.optional(RevokeRole::user, Formats.TEXT), by, at);
    }

    private static GrantPermission grantPermission(Fields<GrantPermission> io, Author by, long at) {
        return new GrantPermission(
                io.field(GrantPermission::permission, AccessCodec::permission), by, at);
    }

    private static RevokePermission revokePermission(
            Fields<RevokePermission> io, Author by, long at) {
        return new RevokePermission(
                io.field(RevokePermission::permission, AccessCodec::permission), by, at);
    }

    private static SetSigningKey setSigningKey(Fields<SetSigningKey> io, Author by, long at) {
        return new SetSigningKey(io.text(SetSigningKey::key), by, at);
    }

    private static RecordChange recordChange(Fields<RecordChange> io, Author by, long at) {
        return new RecordChange(io.text(RecordChange::change), by, at);
    }

    private static CreateToken createToken(Fields<CreateToken> io, Author by, long at) {
        return new CreateToken(
                io.text(CreateToken::name),
                io.text(CreateToken::hash),
                io.list(CreateToken::roles, Formats.WORD),
                io.int64(CreateToken::expiresMillis),
                by,
                at);
    }

    private static RevokeToken revokeToken(Fields<RevokeToken> io, Author by, long at) {
        return new RevokeToken(io.text(RevokeToken::name), by, at);
    }

    private static RecordTokenUses recordTokenUses(Fields<RecordTokenUses> io, Author by, long at) {
        return new RecordTokenUses(io.list(RecordTokenUses::uses, AccessCodec::tokenUse), by, at);
    }

    private static LogOut logOut(Fields<LogOut> io, Author by, long at) {
        return new LogOut(
                io.text(LogOut::user), io.field(LogOut::token, AccessCodec::ended), by, at);
    }

    private static Logouts logouts(Fields<Logouts> io) {
        return new Logouts(
                io.text(Logouts::user),
                io.int64(Logouts::allUntilMillis),
                io.list(Logouts::tokens, AccessCodec::ended));
    }

    private static Logouts.Token ended(Fields<Logouts.Token> io) {
        return new Logouts.Token(
                io.text(Logouts.Token::id), io.int64(Logouts.Token::expiresMillis));
    }

    private static AccessView counters(AccessView view, Fields<AccessView> io) {
        return new AccessView(
                view.users(),
                view.tokens(),
                view.permissions(),
                view.logouts(),
                io.optional(AccessView::signingKey, Formats.TEXT),
                io.flag(AccessView::isClaimed),
                view.audit(),
                io.int64(AccessView::lastEntry));
    }

    private static User user(Fields<User> io) {
        return new User(
                io.text(User::name),
                io.text(User::passwordHash),
                io.list(User::roles, Formats.WORD));
    }

    private static Permission permission(Fields<Permission> io) {
        return new Permission(
                io.word(Permission::role),
                io.word(Permission::resource),
                io.word(Permission::action));
    }

    private static AuditEntry entry(Fields<AuditEntry> io) {
        return new AuditEntry(
                io.int64(AuditEntry::number),
                io.int64(AuditEntry::atMillis),
                io.field(AuditEntry::author, ConfigFields.AUTHOR),
                io.text(AuditEntry::stored));
    }

    private static ApiToken token(Fields<ApiToken> io) {
        return new ApiToken(
                io.text(ApiToken::name),
                io.text(ApiToken::hash),
                io.list(ApiToken::roles, Formats.WORD),
                io.field(ApiToken::created, ConfigFields.STAMP),
                io.int64(ApiToken::expiresMillis),
                io.field(ApiToken::lastUse, AccessCodec::use));
    }

    private static TokenUse tokenUse(Fields<TokenUse> io) {
        return new TokenUse(
                io.text(TokenUse::name),
                io.text(TokenUse::hash),
                io.field(TokenUse::use, AccessCodec::use));
    }

    private static ApiToken.Use use(Fields<ApiToken.Use> io) {
        return new ApiToken.Use(io.int64(ApiToken.Use::atMillis), io.text(ApiToken.Use::ip));
    }
}
