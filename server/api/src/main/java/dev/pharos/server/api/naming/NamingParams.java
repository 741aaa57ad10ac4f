package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.Field.exact;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.naming.GroupedNames;
import dev.pharos.server.api.json.naming.NameExpression;
import dev.pharos.server.spi.naming.AddressFilter;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;

/** The parameters that several naming endpoints share, as in Nacos 2.5.1 and 3.0.3. */
public final class NamingParams {
    static final int PORT_MAX = 65_535;
    private static final int GROUP_MAX = 128;

    private static final Param<String> NAME = text("serviceName").required();

    /** The group in API v1. It applies only if the service name does not include a group. */
    static final Param<String> GROUP_V1 = raw("groupName").or(ServiceName.DEFAULT_GROUP);

    /**
     * The service that a request names. In API v1, the name may be {@code group@@name}, and the
     * oldest clients send it in the parameter {@code dom}.
     */
    public static final Param<ServiceName> SERVICE =
            Param.of(
                            NAME,
                            text("groupName")
                                    .createdAs(AllowedCharacters.PLAIN, GROUP_MAX)
                                    .or(ServiceName.DEFAULT_GROUP),
                            NAMESPACE,
                            (name, group, namespace) -> new ServiceName(namespace, group, name))
                    .in(NAMING_V1, serviceV1(exact("serviceName").formerly("dom")));

    /**
     * The service whose instances a client requests in API v1. If the parameter is repeated, the
     * first value is used, as in Nacos.
     */
    static final Param<ServiceName> LISTED_SERVICE_V1 =
            serviceV1(Field.firstOfSeveral("serviceName").formerly("dom"));

    /** The service parameter for the paths that only Nacos 1.1.3 has. */
    static final Param<ServiceName> DOM = serviceV1(exact("dom"));

    /**
     * A service parameter that must have the form {@code group@@name}. Only in API v1 may the group
     * be left out.
     */
    static final Param<ServiceName> GROUPED_SERVICE =
            Param.of(
                            NAMESPACE,
                            text("serviceName").about("groupName@@serviceName").required(),
                            (namespace, name) -> grouped("serviceName", namespace, name))
                    .in(NAMING_V1, SERVICE);

    static final Param<String> IP = text("ip").required();

    static final Param<Integer> PORT =
            text("port")
                    .integer(0, PORT_MAX)
                    .required()
                    .in(
                            NAMING_V1,
                            text("port").integer(Phrase.of("0.." + Integer.MAX_VALUE)).required());

    /** The cluster parameter in API v1, and in the heartbeats of API v2. */
    static final Param<String> CLUSTER_V1 =
            exact("clusterName").formerly("cluster").or(Instance.DEFAULT_CLUSTER);

    public static final Param<String> CLUSTER = text("clusterName").or(Instance.DEFAULT_CLUSTER);

    public static final Param<Instance.Address> ADDRESS =
            Param.of(IP, PORT, CLUSTER.in(NAMING_V1, CLUSTER_V1), Instance.Address::new);

    private static final String ABOUT_FILTER =
            "an IP address, IP:port, or the first parts of an IP address, such as 10.0.1.";

    public static final Param<AddressFilter> ADDRESS_FILTER =
            text("address").about(ABOUT_FILTER).or("").map(AddressFilter::new);

    static final Param<AddressFilter> SEARCHED_ADDRESS =
            text("address").about(ABOUT_FILTER).required().map(AddressFilter::new);

    public static final Param<NavigableMap<String, String>> METADATA =
            metadata().or(Collections.emptyNavigableMap());

    static final Param<Optional<Double>> WEIGHT =
            text("weight").topic(Fault.Topic.WEIGHT).decimal().optional();

    static final Param<Optional<Boolean>> ENABLED =
            text("enabled")
                    .flag()
                    .optional()
                    .in(NAMING_V1, text("enabled").formerly("enable").flag().optional());

    private static final Param<Optional<NavigableMap<String, String>>> NEW_METADATA =
            metadata().optional();

    /**
     * A partial update of an instance. It changes only the properties that the request contains.
     */
    public static final Param<AdjustOverride> ADJUSTMENT =
            Param.of(NamingParams::adjustment, SERVICE, ADDRESS, ENABLED, WEIGHT, NEW_METADATA);

    static final Param<Boolean> HEALTHY_ONLY = text("healthyOnly").plainFlag().or(false);

    private NamingParams() {}

    private static AdjustOverride adjustment(Request r) {
        return new AdjustOverride(
                r.get(SERVICE), r.get(ADDRESS), r.get(ENABLED), r.get(WEIGHT), r.get(NEW_METADATA));
    }

    private static Param<ServiceName> serviceV1(Field<String> name) {
        return Param.of(NAMESPACE, GROUP_V1, name.required(), GroupedNames::service);
    }

    static Field<NavigableMap<String, String>> metadata() {
        return text("metadata")
                .about("a JSON object, or key=value,key=value")
                .as(MetadataParser::parse);
    }

    /** Returns a parameter that filters names. If the parameter is omitted, all names match. */
    static Param<NameExpression> expression(String name) {
        return text(name)
                .about("a part of the name, or a regular expression")
                .or("")
                .map(text -> new NameExpression(name, text));
    }

    /** Parses {@code group@@name}. Fails with {@code Invalid} if the group is missing. */
    static ServiceName grouped(String field, Namespace namespace, String name) {
        if (!name.contains(ServiceName.SEPARATOR)) {
            throw Field.invalid(field, name, Phrase.of("groupName@@serviceName"));
        }
        return ServiceName.parse(namespace, name);
    }
}
