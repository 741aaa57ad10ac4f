package dev.pharos.server.cluster.codec;

import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import dev.pharos.core.naming.PersistentCommand.ChangeSetting;
import dev.pharos.core.naming.PersistentCommand.CreateService;
import dev.pharos.core.naming.PersistentCommand.DropMetadata;
import dev.pharos.core.naming.PersistentCommand.MarkHealth;
import dev.pharos.core.naming.PersistentCommand.MergeMetadata;
import dev.pharos.core.naming.PersistentCommand.OfService;
import dev.pharos.core.naming.PersistentCommand.OverrideInstances;
import dev.pharos.core.naming.PersistentCommand.Persist;
import dev.pharos.core.naming.PersistentCommand.RemoveOverrides;
import dev.pharos.core.naming.PersistentCommand.RemoveService;
import dev.pharos.core.naming.PersistentCommand.Unpersist;
import dev.pharos.core.naming.PersistentCommand.UpdateCluster;
import dev.pharos.core.naming.PersistentCommand.UpdateService;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceDefinition.Selector;
import dev.pharos.core.naming.settings.NamingSetting;
import java.util.NavigableMap;

/**
 * Binary format of the commands that change services, persistent instances, naming settings, and
 * the values that an operator has set for instances.
 */
final class PersistentCommandCodec {
    private static final Format<NavigableMap<String, String>> TEXTS =
            Format.of(ByteWriter::texts, ByteReader::texts);
    static final Format<NavigableMap<Instance.Address, InstanceOverride>> OVERRIDES =
            Format.map(NamingFields.ADDRESS, PersistentCommandCodec::override);

    /** Also stores which overrides are short-lived. */
    static final Format<NavigableMap<Instance.Address, InstanceOverride>> MARKED_OVERRIDES =
            Format.map(NamingFields.ADDRESS, PersistentCommandCodec::markedOverride);

    static final Format<NamingSetting> SETTING =
            Format.of((out, one) -> out.text(one.wireName()), PersistentCommandCodec::setting);
    static final Variants<PersistentCommand> COMMANDS = commands();

    private PersistentCommandCodec() {}

    private static Variants<PersistentCommand> commands() {
        Variants<PersistentCommand> all = new Variants<>("a service command of the unknown type");
        all.add(33, Persist.class, PersistentCommandCodec::persist);
        all.add(34, Unpersist.class, PersistentCommandCodec::unpersist);
        all.add(35, CreateService.class, PersistentCommandCodec::createService);
        all.add(36, UpdateService.class, PersistentCommandCodec::updateService);
        all.add(37, RemoveService.class, io -> new RemoveService(service(io)));
        all.add(38, UpdateCluster.class, PersistentCommandCodec::updateCluster);
        all.add(39, OverrideInstances.class, PersistentCommandCodec::overrideInstances);
        all.addIf(
                119,
                AdjustOverride.class,
                AdjustOverride::shortLived,
                io -> adjustOverride(io).withShortLived(true));
        all.add(40, AdjustOverride.class, PersistentCommandCodec::adjustOverride);
        all.add(41, MergeMetadata.class, PersistentCommandCodec::mergeMetadata);
        all.add(42, DropMetadata.class, PersistentCommandCodec::dropMetadata);
        all.add(43, MarkHealth.class, PersistentCommandCodec::markHealth);
        all.addIf(
                120,
                RemoveOverrides.class,
                RemoveOverrides::shortLived,
                io -> removeOverrides(io, MARKED_OVERRIDES));
        all.add(44, RemoveOverrides.class, io -> removeOverrides(io, OVERRIDES));
        all.add(45, ChangeSetting.class, PersistentCommandCodec::changeSetting);
        all.add(126, PersistentCommand.IfUnchanged.class, PersistentCommandCodec::ifUnchanged);
        return all;
    }

    private static ServiceName service(Fields<? extends OfService> io) {
        return io.field(OfService::service, NamingFields.SERVICE);
    }

    private static PersistentCommand.IfUnchanged ifUnchanged(
            Fields<PersistentCommand.IfUnchanged> io) {
        return new PersistentCommand.IfUnchanged(
                new ExpectedVersion(io.text(one -> one.expected().digest())),
                io.field(
                        PersistentCommand.IfUnchanged::command,
                        Format.of(COMMANDS::write, PersistentCommandCodec::ofService)));
    }

    private static OfService ofService(ByteReader in) {
        if (COMMANDS.read(in.int8(), in) instanceof OfService command) {
            return command;
        }
        throw in.broken("a condition on a command that changes no service");
    }

    private static Persist persist(Fields<Persist> io) {
        return new Persist(service(io), io.field(Persist::instance, NamingFields.INSTANCE));
    }

    private static Unpersist unpersist(Fields<Unpersist> io) {
        return new Unpersist(service(io), io.text(Unpersist::ip), io.int32(Unpersist::port));
    }

    private static CreateService createService(Fields<CreateService> io) {
        return new CreateService(
                service(io),
                io.field(CreateService::definition, PersistentCommandCodec::definition));
    }

    private static UpdateService updateService(Fields<UpdateService> io) {
        return new UpdateService(
                service(io),
                io.field(UpdateService::definition, PersistentCommandCodec::definition));
    }

    private static UpdateCluster updateCluster(Fields<UpdateCluster> io) {
        return new UpdateCluster(
                service(io), io.field(UpdateCluster::cluster, PersistentCommandCodec::cluster));
    }

    private static OverrideInstances overrideInstances(Fields<OverrideInstances> io) {
        return new OverrideInstances(
                service(io),
                io.list(OverrideInstances::targets, NamingFields.ADDRESS),
                io.field(OverrideInstances::override, PersistentCommandCodec::override));
    }

    private static AdjustOverride adjustOverride(Fields<AdjustOverride> io) {
        return new AdjustOverride(
                service(io),
                io.field(AdjustOverride::target, NamingFields.ADDRESS),
                io.optional(AdjustOverride::enabled, Formats.FLAG),
                io.optional(AdjustOverride::weight, Formats.FLOAT64),
                io.optional(AdjustOverride::metadata, TEXTS));
    }

    private static MergeMetadata mergeMetadata(Fields<MergeMetadata> io) {
        return new MergeMetadata(
                service(io),
                io.list(MergeMetadata::targets, NamingFields.ADDRESS),
                io.field(MergeMetadata::metadata, TEXTS));
    }

    private static DropMetadata dropMetadata(Fields<DropMetadata> io) {
        return new DropMetadata(
                service(io),
                io.list(DropMetadata::targets, NamingFields.ADDRESS),
                io.list(DropMetadata::keys, Formats.TEXT));
    }

    private static MarkHealth markHealth(Fields<MarkHealth> io) {
        return new MarkHealth(
                service(io),
                io.field(MarkHealth::target, NamingFields.ADDRESS),
                io.flag(MarkHealth::healthy));
    }

    private static RemoveOverrides removeOverrides(
            Fields<RemoveOverrides> io,
            Format<NavigableMap<Instance.Address, InstanceOverride>> overrides) {
        return new RemoveOverrides(service(io), io.field(RemoveOverrides::expected, overrides));
    }

    private static ChangeSetting changeSetting(Fields<ChangeSetting> io) {
        return new ChangeSetting(
                io.field(ChangeSetting::setting, SETTING), io.text(ChangeSetting::value));
    }

    private static NamingSetting setting(ByteReader in) {
        String word = in.text();
        return NamingSetting.find(word)
                .orElseThrow(
                        () -> in.broken("the unknown naming setting " + word + Subjects.NEWER));
    }

    private static InstanceOverride override(Fields<InstanceOverride> io) {
        return new InstanceOverride(
                io.optional(InstanceOverride::enabled, Formats.FLAG),
                io.optional(InstanceOverride::weight, Formats.FLOAT64),
                io.field(InstanceOverride::metadata, TEXTS));
    }

    private static InstanceOverride markedOverride(Fields<InstanceOverride> io) {
        InstanceOverride plain = override(io);
        return new InstanceOverride(
                plain.enabled(),
                plain.weight(),
                plain.metadata(),
                io.flag(InstanceOverride::shortLived));
    }

    static ServiceDefinition definition(Fields<ServiceDefinition> io) {
        // The threshold is stored as a double, which loses no precision. Each cluster name is
        // stored twice: as the map key, and again in the cluster's fields.
        return new ServiceDefinition(
                io.field(
                        ServiceDefinition::protectThreshold,
                        Formats.FLOAT64.convert(Double::floatValue, Float::doubleValue)),
                io.field(ServiceDefinition::metadata, TEXTS),
                new Selector(
                        io.text(one -> one.selector().type()),
                        io.text(one -> one.selector().expression())),
                io.field(
                        ServiceDefinition::clusters,
                        Format.map(Formats.TEXT, PersistentCommandCodec::cluster)));
    }

    private static InstanceCluster cluster(Fields<InstanceCluster> io) {
        return new InstanceCluster(
                io.text(InstanceCluster::name),
                new InstanceCluster.HealthChecker(
                        io.text(one -> one.checker().type()),
                        io.field(one -> one.checker().properties(), TEXTS)),
                io.int32(InstanceCluster::checkPort),
                io.flag(InstanceCluster::useInstancePort),
                io.field(InstanceCluster::metadata, TEXTS));
    }
}
