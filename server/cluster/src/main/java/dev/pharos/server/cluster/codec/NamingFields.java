package dev.pharos.server.cluster.codec;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.spi.NodeAddress;

/** Binary format of service names, instances, and the ids and addresses of nodes. */
public final class NamingFields {
    public static final Format<ServiceName> SERVICE =
            Format.of(NamingFields::name, NamingFields::name);
    public static final Format<Instance.Address> ADDRESS =
            Format.of(NamingFields::address, NamingFields::address);
    static final Format<Instance> INSTANCE =
            Format.of(NamingFields::instance, NamingFields::instance);
    public static final Format<NodeId> NODE = Formats.TEXT.convert(NodeId::new, NodeId::value);
    public static final Format<NodeAddress> NODE_ADDRESS =
            io -> new NodeAddress(io.text(NodeAddress::host), io.int32(NodeAddress::port));

    private NamingFields() {}

    public static void name(ByteWriter out, ServiceName name) {
        out.text(name.namespace().id());
        out.text(name.group());
        out.text(name.name());
    }

    public static ServiceName name(ByteReader in) {
        return new ServiceName(Namespace.ofId(in.word()), in.word(), in.word());
    }

    public static void instance(ByteWriter out, Instance instance) {
        address(out, instance.address());
        out.float64(instance.weight());
        out.flag(instance.healthy());
        out.flag(instance.enabled());
        out.flag(instance.ephemeral());
        out.texts(instance.metadata());
        out.text(instance.id());
    }

    public static Instance instance(ByteReader in) {
        Instance.Address address = address(in);
        return new Instance(
                address.ip(),
                address.port(),
                address.cluster(),
                in.float64(),
                in.flag(),
                in.flag(),
                in.flag(),
                in.texts(),
                in.text());
    }

    public static void address(ByteWriter out, Instance.Address address) {
        out.text(address.ip());
        out.int32(address.port());
        out.text(address.cluster());
    }

    public static Instance.Address address(ByteReader in) {
        return new Instance.Address(in.text(), in.int32(), in.word());
    }
}
