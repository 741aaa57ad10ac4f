package dev.pharos.core.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NamingValidatorTest {
    private static final NamingValidator RULES = new NamingValidator(100);
    private static final ServiceName NAME = new ServiceName(Namespace.PUBLIC, "g", "s");

    private static Optional<String> service(String namespace, String group, String name) {
        return RULES.service(new ServiceName(new Namespace(namespace), group, name))
                .map(Fault::message);
    }

    @Test
    void acceptsTheNamesThatNacosAccepts() {
        assertThat(service("n-1_a", "g.x-y_z:1", "providers:com.acme.Foo:1.0:$g")).isEmpty();
        assertThat(service("n".repeat(1024), "g".repeat(1024), "s".repeat(1024))).isEmpty();
        assertThat(service("\u7a7a.\u95f4:1", "g", "s")).isEmpty();
        assertThat(service("n #/..<%>", "g@x", "@s")).isEmpty();
        assertThat(service("n", "", "s")).isEmpty();
        assertThat(service("n", "g", "a@@b")).isEmpty();
        assertThat(service("n", "g", "gb/x?&+\"'<>\\\\,;*#%@a")).isEmpty();
    }

    @Test
    void refusesOtherNamesWithTheReason() {
        assertThat(service("n\ns", "g", "s"))
                .hasValueSatisfying(
                        message -> assertThat(message).contains("(expected: no control"));
        assertThat(service("n", "g/x", "s")).isPresent();
        assertThat(service("n", "g", "a b"))
                .contains("serviceName: a b (expected: no white space and no Chinese characters)");
        assertThat(service("n", "g", "\u670d\u52a1")).isPresent();
        assertThat(service("n".repeat(1025), "g", "s")).isPresent();
        assertThat(service("n", "g".repeat(1025), "s")).isPresent();
    }

    @Test
    void checksAddressWeightAndMetadataOfInstances() {
        Instance plain = Instance.at(NAME, "10.0.0.1", 80);
        assertThat(RULES.instance(plain)).isEmpty();
        assertThat(RULES.instance(Instance.at(NAME, "::1", 65_535))).isEmpty();
        assertThat(RULES.instance(Instance.at(NAME, "\u4e3b\u673a", 80))).isEmpty();
        assertThat(RULES.instance(Instance.at(NAME, "10.0.0.1 ", 80))).isPresent();
        assertThat(RULES.instance(Instance.at(NAME, "10.0.0.1", -1))).isPresent();
        assertThat(RULES.instance(plain.withWeight(10_000.1))).isEmpty();
        assertThat(NamingValidator.weightOverHttp(10_000.1)).isPresent();
        assertThat(RULES.instance(plain.withWeight(Double.POSITIVE_INFINITY))).isPresent();
        assertThat(RULES.instance(plain.withWeight(Double.NaN))).isPresent();
        assertThat(RULES.instance(plain.withMetadata(Map.of("k", "v".repeat(100)))))
                .containsInstanceOf(Fault.TooLarge.class);
    }

    @Test
    void checksHeartbeatIntervalsAndPortsOfSdksOnly() {
        Instance seldom =
                Instance.at(NAME, "10.0.0.1", 80)
                        .withMetadata(Map.of(HeartbeatPolicy.TIMEOUT_KEY, "3000"));
        Instance nowhere = Instance.at(NAME, "10.0.0.1", 65_536);
        assertThat(RULES.instanceOfSdk(seldom)).isPresent();
        assertThat(RULES.instanceOfSdk(nowhere)).isPresent();
        assertThat(RULES.instance(seldom)).isEmpty();
        assertThat(RULES.instance(nowhere)).isEmpty();
    }

    @Test
    void acceptsAdditionsToInvalidMetadata() {
        Instance seldom =
                Instance.at(NAME, "10.0.0.1", 80)
                        .withMetadata(Map.of(HeartbeatPolicy.TIMEOUT_KEY, "3000"));
        assertThat(RULES.addedMetadata(seldom, Map.of("zone", "a"))).isEmpty();
        assertThat(RULES.addedMetadata(seldom, Map.of(HeartbeatPolicy.INTERVAL_KEY, "4000")))
                .isPresent();
        assertThat(RULES.addedMetadata(seldom, Map.of(HeartbeatPolicy.INTERVAL_KEY, "1000")))
                .isEmpty();
        assertThat(RULES.addedMetadata(seldom, Map.of("k", "v".repeat(100)))).isPresent();
    }

    @Test
    void checksListsOfClusterNames() {
        assertThat(RULES.clusterList("")).isEmpty();
        assertThat(RULES.clusterList("c-1,c_2,,")).isEmpty();
        assertThat(RULES.clusterList(" c1")).isPresent();
        assertThat(RULES.clusterList("c".repeat(5_000))).containsInstanceOf(Fault.TooLarge.class);
    }
}
