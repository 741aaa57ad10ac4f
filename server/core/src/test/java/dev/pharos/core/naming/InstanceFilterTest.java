package dev.pharos.core.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class InstanceFilterTest {
    private static final ServiceName NAME = new ServiceName(Namespace.PUBLIC, "g", "s");
    private static final Instance WELL = Instance.at(NAME, "10.0.0.1", 1);
    private static final Instance ILL = Instance.at(NAME, "10.0.0.2", 1).withHealthy(false);
    private static final Instance OFF = Instance.at(NAME, "10.0.0.3", 1).withEnabled(false);

    @Test
    void hidesDisabledInstances() {
        assertThat(InstanceFilter.ALL.of(view(Optional.empty())).instances())
                .containsExactly(WELL, ILL);
    }

    @Test
    void selectsClustersByName() {
        assertThat(new InstanceFilter("x, DEFAULT", false).of(view(Optional.empty())).instances())
                .hasSize(2);
        assertThat(new InstanceFilter("x,y", false).of(view(Optional.empty())).instances())
                .isEmpty();
        assertThat(new InstanceFilter(" ", false).of(view(Optional.empty())).instances())
                .hasSize(2);
    }

    @Test
    void dropsUnhealthyInstancesBeforeItChecksTheThreshold() {
        InstanceFilter.Selected selected = new InstanceFilter("", true).of(view(Optional.of(0.9f)));
        assertThat(selected.instances()).containsExactly(WELL);
        assertThat(selected.isProtected()).isFalse();
    }

    @Test
    void showsAllAsHealthyAtOrBelowTheThreshold() {
        InstanceFilter.Selected selected = InstanceFilter.ALL.of(view(Optional.of(0.5f)));
        assertThat(selected.instances()).containsExactly(WELL, ILL.withHealthy(true));
        assertThat(selected.isProtected()).isTrue();
        assertThat(InstanceFilter.ALL.of(view(Optional.of(0.4f))).isProtected()).isFalse();
    }

    @Test
    void ignoresTheThresholdWithoutADefinition() {
        ServiceView allIll = new ServiceView(NAME, Optional.empty(), List.of(ILL));
        assertThat(InstanceFilter.ALL.of(allIll).instances()).containsExactly(ILL);
    }

    private static ServiceView view(Optional<Float> threshold) {
        Optional<ServiceDefinition> definition =
                threshold.map(
                        t ->
                                new ServiceDefinition(
                                        t,
                                        new TreeMap<>(),
                                        ServiceDefinition.Selector.NONE,
                                        new TreeMap<>()));
        return new ServiceView(NAME, definition, List.of(WELL, ILL, OFF));
    }
}
