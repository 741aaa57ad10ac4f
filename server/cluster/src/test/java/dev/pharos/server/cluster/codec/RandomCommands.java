package dev.pharos.server.cluster.codec;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.access.Logouts;
import dev.pharos.core.access.Permission;
import dev.pharos.core.command.Command;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.encryption.EncryptionCommand;
import dev.pharos.core.encryption.EncryptionView;
import dev.pharos.core.hold.Hold;
import dev.pharos.core.hold.HoldCommand;
import dev.pharos.core.hold.HoldOwners;
import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkCommand;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.lock.Claimant;
import dev.pharos.core.lock.LockCommand;
import dev.pharos.core.lock.LockName;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceDefinition.Selector;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.review.Protection;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.core.sync.SyncCommand;
import dev.pharos.core.sync.SyncedConfig;
import dev.pharos.core.webhook.HistoryCursor;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookCommand;
import dev.pharos.core.webhook.WebhookEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Random commands of every type, with fields that are sometimes empty, long, or beyond ASCII. */
final class RandomCommands {
    static final int CONFIG_TYPES = 12;
    static final int SERVICE_TYPES = 13;
    static final int ACCESS_TYPES = 15;
    static final int REVIEW_TYPES = 14;
    static final int LOCK_TYPES = 6;
    static final int WEBHOOK_TYPES = 5;

    private static final List<String> PIECES =
            List.of("", "a", "port: 8080\n", "ä", "配置中心", "🚀", "\0", " ", "\"{}\\");

    private final Random random;

    RandomCommands(Random random) {
        this.random = random;
    }

    Command<?> any() {
        return switch (random.nextInt(11)) {
            case 9 ->
                    new SyncCommand(
                            list(
                                    () ->
                                            new SyncedConfig(
                                                    key(),
                                                    text(),
                                                    random.nextLong(),
                                                    random.nextLong())));
            case 10 ->
                    new PersistentCommand.IfUnchanged(
                            new ExpectedVersion(text()),
                            new PersistentCommand.UpdateCluster(name(), cluster()));
            case 0 -> config(random.nextInt(CONFIG_TYPES));
            case 1 -> service(random.nextInt(SERVICE_TYPES));
            case 2 -> access(random.nextInt(ACCESS_TYPES));
            case 3 -> webhook(random.nextInt(WEBHOOK_TYPES));
            case 4 -> encryption();
            case 6 -> link();
            case 8 -> hold();
            case 5 -> lock(random.nextInt(LOCK_TYPES));
            default -> review(random.nextInt(REVIEW_TYPES));
        };
    }

    List<Command<?>> some() {
        return list(this::any);
    }

    ConfigCommand config(int type) {
        return switch (type) {
            case 0 ->
                    new ConfigCommand.Publish(
                            key(),
                            new ConfigContent(text(), text(), text(), text()),
                            metadata(),
                            maybe(this::rule),
                            maybe(
                                    () ->
                                            new ConfigCommand.Expected(
                                                    text(),
                                                    random.nextBoolean(),
                                                    maybe(this::text))),
                            author(),
                            random.nextLong());
            case 1 -> new ConfigCommand.Remove(key(), author(), random.nextLong());
            case 2 ->
                    new ConfigCommand.RemoveGray(
                            key(),
                            text(),
                            Optional.of(
                                            new ConfigCommand.Expected(
                                                    text(), true, Optional.of(text())))
                                    .filter(_ -> random.nextBoolean()),
                            author(),
                            random.nextLong());
            case 3 ->
                    new ConfigCommand.PurgeHistory(
                            random.nextLong(), random.nextInt(), random.nextLong());
            case 4 ->
                    new ConfigCommand.CreateNamespace(
                            namespace(), text(), text(), random.nextLong(Long.MAX_VALUE));
            case 5 ->
                    new ConfigCommand.UpdateNamespace(
                            namespace(),
                            text(),
                            text(),
                            random.nextBoolean(),
                            random.nextLong(Long.MAX_VALUE));
            case 6 -> new ConfigCommand.RemoveNamespace(namespace(), random.nextLong());
            case 7 ->
                    new ConfigCommand.TrimHistory(
                            random.nextLong(), random.nextLong(), random.nextLong());
            case 8 -> {
                SortedMap<ConfigKey, String> expected = new TreeMap<>();
                list(this::key).forEach(key -> expected.put(key, text()));
                yield new ConfigCommand.ChangeSet(
                        expected,
                        list(() -> (ConfigCommand.Step) config(random.nextInt(3))),
                        random.nextInt(3),
                        random.nextLong());
            }
            case 10 -> new ConfigCommand.ReplaceContents(replacements(), random.nextLong());
            case 9 -> new ConfigCommand.CancelPublication(random.nextInt(3), random.nextLong());
            default ->
                    new ConfigCommand.LimitCapacity(
                            new Capacity.Scope(
                                    random.nextBoolean()
                                            ? Capacity.Kind.GROUP
                                            : Capacity.Kind.NAMESPACE,
                                    text()),
                            new Capacity.Update(
                                    maybe(random::nextInt),
                                    maybe(random::nextInt),
                                    maybe(random::nextInt),
                                    maybe(random::nextInt)),
                            random.nextLong());
        };
    }

    private Replacements replacements() {
        return new Replacements(list(() -> new Replacements.Replacement(key(), text(), text())));
    }

    private HoldCommand hold() {
        return switch (random.nextInt(4)) {
            case 2 ->
                    new HoldCommand.AddOwners(
                            list(() -> new HoldOwners(key(), Set.of(random.nextLong()))));
            case 0 -> new HoldCommand.Add(list(() -> Hold.of(key(), text())));
            case 1 -> new HoldCommand.Remove(list(this::key));
            default -> new HoldCommand.Discard(list(this::key));
        };
    }

    private EncryptionCommand encryption() {
        return switch (random.nextInt(4)) {
            case 0 -> new EncryptionCommand.Survey();
            case 1 -> new EncryptionCommand.Begin(text());
            case 2 ->
                    new EncryptionCommand.Report(
                            random.nextInt(3),
                            new EncryptionView.NodeKeys(
                                    new NodeId("n" + random.nextInt(3)), list(this::text)));
            default ->
                    new EncryptionCommand.Advance(
                            random.nextInt(3), oneOf(EncryptionView.Phase.values()), text());
        };
    }

    AccessCommand access(int type) {
        long atMillis = random.nextLong();
        return switch (type) {
            case 0 -> new AccessCommand.CreateUser(text(), text(), author(), atMillis);
            case 1 -> new AccessCommand.ChangePassword(text(), text(), author(), atMillis);
            case 2 -> new AccessCommand.RemoveUser(text(), author(), atMillis);
            case 3 -> new AccessCommand.CreateFirstAdmin(text(), text(), author(), atMillis);
            case 4 -> new AccessCommand.GrantRole(text(), text(), author(), atMillis);
            case 5 -> new AccessCommand.RevokeRole(text(), maybe(this::text), author(), atMillis);
            case 6 -> new AccessCommand.GrantPermission(permission(), author(), atMillis);
            case 7 -> new AccessCommand.RevokePermission(permission(), author(), atMillis);
            case 8 -> new AccessCommand.SetSigningKey(text(), author(), atMillis);
            case 10 ->
                    new AccessCommand.CreateToken(
                            "t" + random.nextInt(2),
                            "hash",
                            list(this::text),
                            random.nextLong(),
                            author(),
                            atMillis);
            case 11 -> new AccessCommand.RevokeToken("t" + random.nextInt(2), author(), atMillis);
            case 12 ->
                    new AccessCommand.RecordTokenUses(
                            List.of(
                                    new AccessCommand.TokenUse(
                                            "t" + random.nextInt(2),
                                            "hash",
                                            new ApiToken.Use(random.nextLong(), text()))),
                            author(),
                            atMillis);
            case 13 -> new AccessCommand.Coded(access(random.nextInt(type)));
            case 14 ->
                    new AccessCommand.LogOut(
                            text(),
                            new Logouts.Token(text(), random.nextLong()),
                            author(),
                            atMillis);
            default -> new AccessCommand.RecordChange(text(), author(), atMillis);
        };
    }

    /** Keys and owners are few, so that commands meet the locks of earlier ones. */
    LockCommand lock(int type) {
        var name = new LockName(oneOf(LockName.Type.values()), "锁");
        var session = new Claimant.Session(random.nextInt(2), random.nextInt(2), random.nextLong());
        var claimant = new Claimant(PIECES.get(random.nextInt(2)), session);
        return switch (type) {
            case 0 ->
                    new LockCommand.Acquire(
                            name, claimant, random.nextLong(), random.nextBoolean());
            case 1 ->
                    new LockCommand.Renew(name, claimant, random.nextLong(), random.nextBoolean());
            case 2 -> new LockCommand.Unlock(name, claimant);
            case 3 -> new LockCommand.CancelWait(name, claimant);
            case 4 -> new LockCommand.Disconnect(session.connection());
            default -> new LockCommand.Expire(name, random.nextInt(3));
        };
    }

    /** Names are few, so that commands meet the webhooks of earlier ones. */
    WebhookCommand webhook(int type) {
        String name = "hook" + random.nextInt(2);
        var cursor =
                new HistoryCursor(
                        random.nextLong(), text(), random.nextLong(), list(random::nextLong), 1);
        return switch (type) {
            case 0 ->
                    new WebhookCommand.Save(
                            new Webhook(
                                    name,
                                    text(),
                                    oneOf(Webhook.Format.values()),
                                    text(),
                                    list(() -> oneOf(WebhookEvent.Kind.values())),
                                    list(this::namespace),
                                    oneOf(Webhook.Language.values())),
                            random.nextBoolean(),
                            cursor);
            case 1 -> new WebhookCommand.Remove(name);
            case 2 ->
                    new WebhookCommand.Advance(
                            HistoryCursor.NONE,
                            cursor,
                            list(this::webhookEvent),
                            random.nextLong());
            case 3 ->
                    new WebhookCommand.Observe(
                            name,
                            list(
                                    () ->
                                            new WebhookCommand.Transition(
                                                    text(),
                                                    random.nextBoolean(),
                                                    maybe(this::webhookEvent))),
                            random.nextLong());
            default ->
                    new WebhookCommand.RecordAttempt(
                            name, random.nextInt(3), maybe(this::text), random.nextLong());
        };
    }

    /** Names are few, so that commands meet the links of earlier commands. */
    private LinkCommand link() {
        String name = "link" + random.nextInt(2);
        List<String> addresses = random.nextInt(4) == 0 ? list(this::text) : List.of(name);
        Link.Direction[] directions = Link.Direction.values();
        return switch (random.nextInt(6)) {
            case 0 -> new LinkCommand.Remove(name);
            case 1 -> new LinkCommand.TakeOver(name, random.nextLong());
            case 2 ->
                    new LinkCommand.RecordSynced(
                            name,
                            addresses,
                            random.nextInt(2),
                            list(
                                    () ->
                                            new LinkView.Synced(
                                                    key(),
                                                    text(),
                                                    oneOf(LinkView.Synced.Phase.values()),
                                                    text())));
            default ->
                    new LinkCommand.Save(
                            new Link(
                                    name,
                                    text(),
                                    text(),
                                    new Link.Connection(
                                            addresses,
                                            text(),
                                            text(),
                                            text(),
                                            oneOf(Link.Protocol.values()),
                                            random.nextInt(),
                                            random.nextBoolean()),
                                    new Link.Scope(list(this::namespace), list(this::text)),
                                    new Link.Instances(
                                            oneOf(directions),
                                            random.nextBoolean(),
                                            random.nextInt()),
                                    new Link.Configs(
                                            oneOf(directions), text(), random.nextBoolean())),
                            random.nextBoolean());
        };
    }

    private WebhookEvent webhookEvent() {
        return new WebhookEvent(
                text(),
                oneOf(WebhookEvent.Type.values()),
                random.nextLong(),
                maybe(this::namespace),
                Map.of(text(), text()));
    }

    /** Ids, revisions and numbers are small, so that commands meet the requests of earlier ones. */
    ReviewCommand review(int type) {
        long id = 1L + random.nextInt(3);
        int revision = 1 + random.nextInt(2);
        var by = new Configuration.AuditStamp(author(), random.nextInt(3));
        return switch (type) {
            case 0 -> new ReviewCommand.Create(namespace(), proposal(), id - 1, by);
            case 1 -> new ReviewCommand.Revise(id, revision, proposal(), by);
            case 2 -> new ReviewCommand.Comment(id, text(), text(), by);
            case 3 -> new ReviewCommand.Approve(id, revision, text(), by);
            case 4 -> new ReviewCommand.Reject(id, text(), by);
            case 5 -> new ReviewCommand.Withdraw(id, by);
            case 6 -> new ReviewCommand.BeginPublication(id, revision, random.nextBoolean(), by);
            case 7 -> new ReviewCommand.EndPublication(id, maybe(this::text), by);
            case 8 ->
                    new ReviewCommand.Protect(
                            new Protection(namespace(), text(), list(this::text)), by);
            case 9 ->
                    new ReviewCommand.CreateAndPublish(
                            new ReviewCommand.Create(namespace(), proposal(), id - 1, by),
                            random.nextBoolean());
            case 10 -> new ReviewCommand.RecordRelease(id, revision, text(), by);
            case 11 -> new ReviewCommand.ReplaceContents(replacements(), by);
            case 12 -> new ReviewCommand.SetSyntaxCheck(namespace(), random.nextBoolean(), by);
            default -> new ReviewCommand.Unprotect(namespace(), by);
        };
    }

    private ChangeRequest.Proposal proposal() {
        return new ChangeRequest.Proposal(
                text(),
                list(
                        () ->
                                new ConfigChange(
                                        key(),
                                        maybe(this::version),
                                        maybe(this::version),
                                        maybe(() -> new SyntaxProblem(text(), 1, 2, text())))));
    }

    private ConfigChange.Version version() {
        return new ConfigChange.Version(
                new ConfigContent(text(), text(), text(), text()), metadata());
    }

    private Permission permission() {
        return new Permission(text(), text(), text());
    }

    PersistentCommand service(int type) {
        return switch (type) {
            case 0 -> new PersistentCommand.Persist(name(), instance());
            case 1 -> new PersistentCommand.Unpersist(name(), text(), random.nextInt());
            case 2 -> new PersistentCommand.CreateService(name(), definition());
            case 3 -> new PersistentCommand.UpdateService(name(), definition());
            case 4 -> new PersistentCommand.RemoveService(name());
            case 5 -> new PersistentCommand.UpdateCluster(name(), cluster());
            case 6 ->
                    new PersistentCommand.OverrideInstances(
                            name(), list(this::address), override(false));
            case 7 ->
                    new PersistentCommand.AdjustOverride(
                            name(),
                            address(),
                            maybe(random::nextBoolean),
                            maybe(random::nextDouble),
                            maybe(this::texts),
                            random.nextBoolean());
            case 8 -> new PersistentCommand.MergeMetadata(name(), list(this::address), texts());
            case 9 ->
                    new PersistentCommand.DropMetadata(
                            name(), list(this::address), list(this::text));
            case 10 -> new PersistentCommand.MarkHealth(name(), address(), random.nextBoolean());
            case 11 -> new PersistentCommand.ChangeSetting(any(NamingSetting.values()), text());
            default -> {
                NavigableMap<Instance.Address, InstanceOverride> seen = new TreeMap<>();
                list(this::address)
                        .forEach(address -> seen.put(address, override(random.nextBoolean())));
                yield new PersistentCommand.RemoveOverrides(name(), seen);
            }
        };
    }

    private <T> T any(T[] values) {
        return values[random.nextInt(values.length)];
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        int pieces = random.nextInt(20) == 0 ? random.nextInt(2_000) : random.nextInt(4);
        for (int i = 0; i < pieces; i++) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }

    private Namespace namespace() {
        return new Namespace(text());
    }

    private ConfigKey key() {
        return new ConfigKey(namespace(), text(), text());
    }

    private ServiceName name() {
        return new ServiceName(namespace(), text(), text());
    }

    private Author author() {
        return new Author(text(), text());
    }

    private GrayRelease.Rule rule() {
        return random.nextBoolean()
                ? new GrayRelease.AddressRule(text())
                : new GrayRelease.TagRule(text());
    }

    private ConfigMetadata metadata() {
        return new ConfigMetadata(
                maybe(this::text),
                maybe(() -> list(this::text)),
                maybe(this::text),
                maybe(this::text),
                maybe(this::text),
                maybe(this::text));
    }

    private Instance instance() {
        return new Instance(
                text(),
                random.nextInt(),
                text(),
                random.nextDouble() * 10_000,
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextBoolean(),
                texts(),
                text());
    }

    private Instance.Address address() {
        return new Instance.Address(text(), random.nextInt(), text());
    }

    private InstanceOverride override(boolean shortLived) {
        return new InstanceOverride(
                maybe(random::nextBoolean), maybe(random::nextDouble), texts(), shortLived);
    }

    private ServiceDefinition definition() {
        NavigableMap<String, InstanceCluster> clusters = new TreeMap<>();
        list(this::cluster).forEach(cluster -> clusters.put(text(), cluster));
        return new ServiceDefinition(
                random.nextFloat(), texts(), new Selector(text(), text()), clusters);
    }

    private InstanceCluster cluster() {
        return new InstanceCluster(
                text(),
                new InstanceCluster.HealthChecker(text(), texts()),
                random.nextInt(),
                random.nextBoolean(),
                texts());
    }

    private NavigableMap<String, String> texts() {
        NavigableMap<String, String> texts = new TreeMap<>();
        list(this::text).forEach(key -> texts.put(key, text()));
        return texts;
    }

    private <T> List<T> list(Supplier<T> one) {
        List<T> list = new ArrayList<>();
        int count = random.nextInt(4);
        for (int i = 0; i < count; i++) {
            list.add(one.get());
        }
        return list;
    }

    private <T> Optional<T> maybe(Supplier<T> value) {
        return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
    }

    private <T> T oneOf(T[] values) {
        return values[random.nextInt(values.length)];
    }
}
