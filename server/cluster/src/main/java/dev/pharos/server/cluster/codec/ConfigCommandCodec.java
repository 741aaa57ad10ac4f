package dev.pharos.server.cluster.codec;

import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.CancelPublication;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigCommand.LimitCapacity;
import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigCommand.Remove;
import dev.pharos.core.config.ConfigCommand.RemoveGray;
import dev.pharos.core.config.ConfigCommand.RemoveNamespace;
import dev.pharos.core.config.ConfigCommand.ReplaceContents;
import dev.pharos.core.config.ConfigCommand.Step;
import dev.pharos.core.config.ConfigCommand.TrimHistory;
import dev.pharos.core.config.ConfigCommand.UpdateNamespace;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.config.Replacements.Replacement;
import dev.pharos.core.model.Namespace;
import java.util.Optional;

/** Binary format of commands for configurations and namespaces. */
final class ConfigCommandCodec {
    private static final int PUBLISH = 1;
    private static final int CHANGE_SET = 12;
    private static final int PUBLISH_EXPECTING_METADATA = 15;
    private static final int REMOVE_EXPECTED_GRAY = 16;
    private static final int OF_GROUP = 1;
    private static final int OF_NAMESPACE = 2;

    static final Format<Capacity.Scope> SCOPE = scopes();
    static final Format<Replacements> REPLACEMENTS =
            Format.list(ConfigCommandCodec::replacement)
                    .convert(Replacements::new, Replacements::all);
    static final Variants<ConfigCommand> COMMANDS = commands();

    private ConfigCommandCodec() {}

    static boolean knows(int type) {
        return type >= PUBLISH && type <= REMOVE_EXPECTED_GRAY;
    }

    private static Variants<ConfigCommand> commands() {
        Variants<ConfigCommand> all = new Variants<>("a configuration command of the unknown type");
        all.addIf(
                PUBLISH_EXPECTING_METADATA,
                Publish.class,
                one -> digest(one).isPresent(),
                ConfigCommandCodec::publishExpectingMetadata);
        all.addIf(11, Publish.class, ConfigCommandCodec::isAlways, publish(true, Optional.empty()));
        all.add(PUBLISH, Publish.class, publish(false, Optional.empty()));
        all.add(2, Remove.class, ConfigCommandCodec::remove);
        all.addIf(
                REMOVE_EXPECTED_GRAY,
                RemoveGray.class,
                one -> one.expected().isPresent(),
                ConfigCommandCodec::removeExpectedGray);
        all.add(3, RemoveGray.class, ConfigCommandCodec::removeGray);
        all.add(4, PurgeHistory.class, ConfigCommandCodec::purgeHistory);
        all.add(5, CreateNamespace.class, ConfigCommandCodec::createNamespace);
        all.add(6, UpdateNamespace.class, ConfigCommandCodec::updateNamespace);
        all.add(7, RemoveNamespace.class, ConfigCommandCodec::removeNamespace);
        all.add(8, LimitCapacity.class, ConfigCommandCodec::limitCapacity);
        // Do not reuse the number 9, which an older form of the next command had.
        all.add(10, TrimHistory.class, ConfigCommandCodec::trimHistory);
        all.add(CHANGE_SET, ChangeSet.class, ConfigCommandCodec::changeSet);
        all.add(13, CancelPublication.class, ConfigCommandCodec::cancelPublication);
        all.add(14, ReplaceContents.class, ConfigCommandCodec::replaceContents);
        return all;
    }

    private static boolean isAlways(Publish publish) {
        return publish.expected().filter(Expected::always).isPresent();
    }

    private static Optional<String> digest(Publish publish) {
        return publish.expected().flatMap(Expected::metadataDigest);
    }

    private static Publish publishExpectingMetadata(Fields<Publish> io) {
        boolean always = io.flag(ConfigCommandCodec::isAlways);
        String digest = io.text(one -> digest(one).orElseThrow());
        return publish(always, Optional.of(digest)).fields(io);
    }

    private static Format<Publish> publish(boolean always, Optional<String> metadataDigest) {
        return Format.of(ConfigCommandCodec::write, in -> read(in, always, metadataDigest));
    }

    private static void write(ByteWriter out, Publish publish) {
        ConfigFields.key(out, publish.key());
        ConfigFields.content(out, publish.content());
        ConfigFields.metadata(out, publish.metadata());
        out.optional(publish.gray(), ConfigFields.RULE::write);
        out.optional(publish.expected().map(Expected::md5), ByteWriter::text);
        ConfigFields.author(out, publish.author());
        out.int64(publish.atMillis());
    }

    private static Publish read(ByteReader in, boolean always, Optional<String> metadataDigest) {
        return new Publish(
                ConfigFields.key(in),
                ConfigFields.content(in),
                ConfigFields.metadata(in),
                in.optional(ConfigFields.RULE::read),
                in.optional(ByteReader::text).map(md5 -> new Expected(md5, always, metadataDigest)),
                ConfigFields.author(in),
                in.int64());
    }

    private static long time(Fields<? extends ConfigCommand> io) {
        return io.int64(ConfigCommand::atMillis);
    }

    private static Remove remove(Fields<Remove> io) {
        return new Remove(
                io.field(Remove::key, ConfigFields.KEY),
                io.field(Remove::author, ConfigFields.AUTHOR),
                time(io));
    }

    private static RemoveGray removeGray(Fields<RemoveGray> io) {
        return new RemoveGray(
                io.field(RemoveGray::key, ConfigFields.KEY),
                io.text(RemoveGray::name),
                io.field(RemoveGray::author, ConfigFields.AUTHOR),
                time(io));
    }

    private static RemoveGray removeExpectedGray(Fields<RemoveGray> io) {
        Expected expected =
                io.field(one -> one.expected().orElseThrow(), ConfigCommandCodec::expected);
        return removeGray(io).with(Optional.of(expected));
    }

    private static Expected expected(Fields<Expected> io) {
        return new Expected(
                io.text(Expected::md5),
                io.flag(Expected::always),
                io.optional(Expected::metadataDigest, Formats.TEXT));
    }

    private static PurgeHistory purgeHistory(Fields<PurgeHistory> io) {
        return new PurgeHistory(
                io.int64(PurgeHistory::beforeMillis), io.int32(PurgeHistory::keepMax), time(io));
    }

    private static TrimHistory trimHistory(Fields<TrimHistory> io) {
        return new TrimHistory(
                io.int64(TrimHistory::keepBytes), io.int64(TrimHistory::keepSize), time(io));
    }

    private static CreateNamespace createNamespace(Fields<CreateNamespace> io) {
        return new CreateNamespace(
                io.field(CreateNamespace::namespace, ConfigFields.NAMESPACE),
                io.text(CreateNamespace::name),
                io.text(CreateNamespace::desc),
                time(io));
    }

    private static UpdateNamespace updateNamespace(Fields<UpdateNamespace> io) {
        Namespace namespace = io.field(UpdateNamespace::namespace, ConfigFields.NAMESPACE);
        String name = io.text(UpdateNamespace::name);
        String desc = io.text(UpdateNamespace::desc);
        long flagged =
                io.int64(one -> NamespaceDefinition.flaggedMillis(one.removed(), one.atMillis()));
        return new UpdateNamespace(
                namespace, name, desc, flagged < 0, NamespaceDefinition.changedMillis(flagged));
    }

    private static RemoveNamespace removeNamespace(Fields<RemoveNamespace> io) {
        return new RemoveNamespace(
                io.field(RemoveNamespace::namespace, ConfigFields.NAMESPACE), time(io));
    }

    private static LimitCapacity limitCapacity(Fields<LimitCapacity> io) {
        return new LimitCapacity(
                io.field(LimitCapacity::scope, SCOPE),
                io.field(LimitCapacity::update, ConfigCommandCodec::update),
                time(io));
    }

    private static Capacity.Update update(Fields<Capacity.Update> io) {
        return new Capacity.Update(
                io.optional(Capacity.Update::quota, Formats.INT32),
                io.optional(Capacity.Update::contentMax, Formats.INT32),
                io.optional(Capacity.Update::aggregatesMax, Formats.INT32),
                io.optional(Capacity.Update::aggregateMax, Formats.INT32));
    }

    private static ChangeSet changeSet(Fields<ChangeSet> io) {
        return new ChangeSet(
                io.field(ChangeSet::expected, Format.of(ConfigFields::md5s, ConfigFields::md5s)),
                io.list(ChangeSet::steps, Format.of(COMMANDS::write, ConfigCommandCodec::step)),
                io.int64(ChangeSet::publication),
                time(io));
    }

    private static Step step(ByteReader in) {
        int type = in.int8();
        if (type != CHANGE_SET && COMMANDS.read(type, in) instanceof Step step) {
            return step;
        }
        throw in.broken("a command of type " + type + ", which is not allowed in a change set,");
    }

    private static CancelPublication cancelPublication(Fields<CancelPublication> io) {
        return new CancelPublication(io.int64(CancelPublication::publication), time(io));
    }

    private static ReplaceContents replaceContents(Fields<ReplaceContents> io) {
        return new ReplaceContents(io.field(ReplaceContents::replacements, REPLACEMENTS), time(io));
    }

    private static Replacement replacement(Fields<Replacement> io) {
        return new Replacement(
                io.field(Replacement::key, ConfigFields.KEY),
                io.text(Replacement::md5),
                io.text(Replacement::text));
    }

    private static Format<Capacity.Scope> scopes() {
        Variants<Capacity.Scope> all = new Variants<>("a capacity of the unknown kind");
        addScope(all, OF_GROUP, Capacity.Kind.GROUP);
        addScope(all, OF_NAMESPACE, Capacity.Kind.NAMESPACE);
        return all.format();
    }

    private static void addScope(Variants<Capacity.Scope> all, int number, Capacity.Kind kind) {
        Format<Capacity.Scope> format =
                io -> new Capacity.Scope(kind, io.text(Capacity.Scope::name));
        all.addIf(number, Capacity.Scope.class, scope -> scope.kind() == kind, format);
    }
}
